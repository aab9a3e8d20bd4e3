using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Statements;

public sealed class ReconcileApiTests(LendingHouse house)
{
    private const string Ask =
        "query($format: StatementFormat!, $statement: String!) { reconcile(format: $format, statement: $statement) { entries { entry { number isCredit amount { amount } } outcome booked { kind key } } missing { key } } }";

    [Fact]
    public async Task A_statement_is_laid_beside_the_organizations_books_and_no_others()
    {
        var (borrower, person) = await house.BorrowerAsync("+254738100001");
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        var paid = LendingHouse.TextOf(
            await house.Admin.DataAsync(
                $$"""mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", rail: MOBILE_MONEY, proof: "QX-RECON-1", amount: { amount: "250", currency: "KES" }) { key } }"""
            ),
            "addRepayment",
            "key"
        );
        await house.Admin.DataAsync(
            "mutation($id: ID!, $key: ID!, $funding: IncomingFundingInput!) { fund(commandId: $id, projectKey: $key, funding: $funding) { status } }",
            new
            {
                id = house.NewCommand(),
                key = house.Project,
                funding = new
                {
                    sourceId = "own",
                    amount = LendingHouse.Kes("4000"),
                    proof = "BANK-RECON-2",
                    valueDate = "2026-01-12",
                },
            }
        );
        var statement =
            "date,amount,currency,reference,transactionId\n2026-01-12,250.00,KES,,QX-RECON-1\n2026-01-12,4000,KES,BANK-RECON-2,\n2026-01-12,77,KES,unknown,\n2026-01-12,4001,KES,BANK-RECON-2,\n";
        var told = (await house.Admin.DataAsync(Ask, new { format = "CSV", statement })).GetProperty("reconcile");
        Assert.Equal(
            ["MATCHED", "MATCHED", "UNMATCHED", "AMOUNT_MISMATCH"],
            told.GetProperty("entries").EnumerateArray().Select(one => LendingHouse.TextOf(one, "outcome"))
        );
        Assert.Equal(
            (paid, "PAYMENT"),
            (
                LendingHouse.TextOf(told.GetProperty("entries")[0], "booked", "key"),
                LendingHouse.TextOf(told.GetProperty("entries")[0], "booked", "kind")
            )
        );
        Assert.Equal("FUNDING", LendingHouse.TextOf(told.GetProperty("entries")[1], "booked", "kind"));
        var strange = (await house.Stranger.DataAsync(Ask, new { format = "CSV", statement })).GetProperty("reconcile");
        Assert.All(strange.GetProperty("entries").EnumerateArray(), one =>
            Assert.Equal("UNMATCHED", LendingHouse.TextOf(one, "outcome"))
        );
        Assert.Empty(strange.GetProperty("missing").EnumerateArray());
    }

    [Fact]
    public async Task What_is_no_statement_is_told_so_and_only_admins_are_asked_for_one()
    {
        var answer = await house.Admin.AskAsync(Ask, new { format = "CAMT053", statement = "<Document/>" });
        Assert.Equal("VALIDATION", ApiClient.CodeOf(answer));
        Assert.Equal(
            "statement",
            answer.GetProperty("errors")[0].GetProperty("extensions").GetProperty("field").GetString()
        );
        foreach (var client in (ApiClient[])[house.Agent, house.Investor, house.Operator])
            Assert.Equal("FORBIDDEN", await client.CodeAsync(Ask, new { format = "CSV", statement = "" }));
    }

    [Fact]
    public async Task Two_columns_that_could_be_the_amount_are_asked_about()
    {
        const string ask = "query($statement: String!, $columns: [LayoutColumnInput!]) { reconcile("
            + "statement: $statement, columns: $columns) { entries { entry { amount { amount } } } } }";
        const string statement = "Date,Reference,Amount,Transaction amount\n2025-01-15,a,900,880";
        var refused = (await house.Admin.AskAsync(ask, new { statement })).GetProperty("errors")[0];
        Assert.Contains("can both be meant", LendingHouse.TextOf(refused, "message"), StringComparison.Ordinal);

        object[] columns = [new { heading = "Transaction amount", contains = "AMOUNT" }];
        var read = await house.Admin.DataAsync(ask, new { statement, columns });

        Assert.Contains("\"880.00\"", read.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_a_file_does_not_say_is_asked_for_by_the_argument_that_says_it()
    {
        const string ask =
            "query($statement: String!, $order: DateOrder, $separator: DecimalSeparator, $currency: CurrencyCode) { reconcile(statement: $statement, dateOrder: $order, decimalSeparator: $separator, currency: $currency) { entries { entry { line on amount { amount currency } } } skipped { line value because reason } } }";
        const string statement = "date,amount,reference\n03/01/2025,10.000,a\n04/01/2025,soon,b\n";
        var refused = (await house.Admin.AskAsync(ask, new { statement })).GetProperty("errors")[0];
        Assert.Equal("decimalSeparator", refused.GetProperty("extensions").GetProperty("field").GetString());
        refused = (await house.Admin.AskAsync(ask, new { statement, separator = "COMMA" })).GetProperty("errors")[0];
        Assert.Equal("dateOrder", refused.GetProperty("extensions").GetProperty("field").GetString());
        var told = (
            await house.Admin.DataAsync(
                ask,
                new
                {
                    statement,
                    separator = "COMMA",
                    order = "DAY_FIRST",
                    currency = "TZS",
                }
            )
        ).GetProperty("reconcile");
        Assert.Equal(
            """{"line":2,"on":"2025-01-03","amount":{"amount":"10000.00","currency":"TZS"}}""",
            told.GetProperty("entries")[0].GetProperty("entry").GetRawText()
        );
        Assert.Equal(
            ("soon", "UNREADABLE"),
            (
                LendingHouse.TextOf(told.GetProperty("skipped")[0], "value"),
                LendingHouse.TextOf(told.GetProperty("skipped")[0], "because")
            )
        );
    }

    [Fact]
    public async Task A_layout_that_the_organization_saves_reads_its_providers_files()
    {
        const string fields = "{ name columns { heading contains } dateOrder }",
            statement = "Posted,Moved,Slip\n03/01/2025,77,S-1\n";
        const string ask =
            "query($statement: String!) { reconcile(statement: $statement) { entries { entry { on references } } } }";
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync(ask, new { statement }));
        var layout = new
        {
            name = "Village bank",
            columns = new[]
            {
                new { heading = "Posted", contains = "DATE" },
                new { heading = "Moved", contains = "AMOUNT" },
                new { heading = "Slip", contains = "REFERENCE" },
            },
            dateOrder = "DAY_FIRST",
        };
        var save =
            $"mutation($id: ID!, $layout: StatementLayoutInput!) {{ saveStatementLayout(commandId: $id, layout: $layout) {fields} }}";
        await house.Admin.DataAsync(save, new { id = house.NewCommand(), layout });
        var saved = (await house.Admin.DataAsync(save, new { id = house.NewCommand(), layout })).GetProperty(
            "saveStatementLayout"
        );
        Assert.Equal("Village bank", LendingHouse.TextOf(Assert.Single(saved.EnumerateArray()), "name"));
        Assert.Equal(
            saved.GetRawText(),
            (await house.Admin.DataAsync($"{{ statementLayouts {fields} }}"))
                .GetProperty("statementLayouts")
                .GetRawText()
        );
        Assert.Equal(
            """{"on":"2025-01-03","references":["S-1"]}""",
            (await house.Admin.DataAsync(ask, new { statement }))
                .GetProperty("reconcile")
                .GetProperty("entries")[0]
                .GetProperty("entry")
                .GetRawText()
        );
        Assert.Equal("VALIDATION", await house.Stranger.CodeAsync(ask, new { statement }));

        Assert.Equal(
            "VALIDATION",
            await house.Admin.CodeAsync(
                save,
                new
                {
                    id = house.NewCommand(),
                    layout = new { name = "x", columns = new[] { new { heading = "--", contains = "DATE" } } },
                }
            )
        );
        Assert.Equal("FORBIDDEN", await house.Agent.CodeAsync(save, new { id = house.NewCommand(), layout }));
        const string remove =
            "mutation($id: ID!) { removeStatementLayout(commandId: $id, name: \"Village bank\") { name } }";
        Assert.Empty(
            (await house.Admin.DataAsync(remove, new { id = house.NewCommand() }))
                .GetProperty("removeStatementLayout")
                .EnumerateArray()
        );
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(remove, new { id = house.NewCommand() }));
    }
}
