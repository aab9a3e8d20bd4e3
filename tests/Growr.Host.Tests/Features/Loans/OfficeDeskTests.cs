using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Host.Demo;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>What people who work with borrowers every day stumble over.</summary>
public sealed class OfficeDeskTests(LendingHouse house)
{
    [Fact]
    public async Task A_statement_names_the_persons_who_approved_a_loan_and_handed_money_over()
    {
        var (_, loan) = await PaidOutAsync("+254743000001");
        var events = (
            await house.Admin.DataAsync($$"""{ getStatement(key: "{{loan}}") { edges { node { type actor } } } }""")
        )
            .GetProperty("getStatement")
            .Nodes()
            .ToLookup(one => LendingHouse.TextOf(one, "type"), one => LendingHouse.TextOf(one, "actor"));
        Assert.Equal(
            (await IdAsync(house.Admin), await IdAsync(house.Agent)),
            (events["APPROVED"].Single(), events["DISBURSED"].Single())
        );
        Assert.Equal(
            await IdAsync(house.Admin),
            LendingHouse.TextOf(
                await house.Admin.DataAsync($$"""{ loan(key: "{{loan}}") { approvedBy } }"""),
                "loan",
                "approvedBy"
            )
        );
    }

    [Fact]
    public async Task Mistyped_amounts_use_up_no_codes()
    {
        var (borrower, loan) = await PaidOutAsync("+254743000002");
        for (var i = 0; i < 7; i++)
            Assert.Equal("VALIDATION", await house.Agent.CodeAsync(RequestCode(loan, "900000")));
        var payment = LendingHouse.TextOf(
            (await house.Agent.DataAsync(RequestCode(loan, "900"))).GetProperty("requestPaymentCode"),
            "key"
        );
        Assert.NotEmpty(await LendingHouse.CodeAsync(borrower, payment));
    }

    [Fact]
    public async Task A_borrower_has_one_code_for_cash_on_a_loan_and_who_asked_for_it_takes_it_back()
    {
        var (borrower, loan) = await PaidOutAsync("+254743000003");
        var keys = new List<string>();
        foreach (var amount in (string[])["7000", "700"])
            keys.Add(
                LendingHouse.TextOf(
                    (await house.Agent.DataAsync(RequestCode(loan, amount))).GetProperty("requestPaymentCode"),
                    "key"
                )
            );
        Assert.Equal([keys[1]], await WaitingAsync());
        Assert.Equal("FAILED", await StatusAsync(keys[0]));

        string Withdraw() =>
            $$"""mutation { withdrawPaymentCode(commandId: "{{house.NewCommand()}}", key: "{{keys[1]}}") { status } }""";
        Assert.Equal("FORBIDDEN", await borrower.CodeAsync(Withdraw()));
        Assert.Equal(
            "FAILED",
            LendingHouse.TextOf(await house.Agent.DataAsync(Withdraw()), "withdrawPaymentCode", "status")
        );
        Assert.Empty(await WaitingAsync());
        // What was paid is not taken back like that.
        keys.Add(
            LendingHouse.TextOf(
                (await house.Agent.DataAsync(RequestCode(loan, "700"))).GetProperty("requestPaymentCode"),
                "key"
            )
        );
        await house.Agent.DataAsync(
            $$"""mutation { confirmRepayment(commandId: "{{house.NewCommand()}}", key: "{{keys[2]}}", code: "{{await LendingHouse.CodeAsync(borrower, keys[2])}}") { status } }"""
        );
        Assert.Equal(
            "ILLEGAL_STATE",
            await house.Agent.CodeAsync(Withdraw().Replace(keys[1], keys[2], StringComparison.Ordinal))
        );

        async Task<string[]> WaitingAsync() =>
            [
                .. (await borrower.DataAsync("{ myCodes { key } }"))
                    .GetProperty("myCodes")
                    .EnumerateArray()
                    .Select(one => LendingHouse.TextOf(one, "key")),
            ];
        async Task<string> StatusAsync(string key) =>
            LendingHouse.TextOf(
                await house.Agent.DataAsync($$"""{ payment(key: "{{key}}") { status } }"""),
                "payment",
                "status"
            );
    }

    [Fact]
    public async Task Cash_that_an_agent_gives_back_is_no_longer_on_him()
    {
        var agent = await house.MemberAsync("ORIGINATOR_AGENT", "+254743000010");
        var (borrower, loan) = await PaidOutAsync("+254743000011");
        await house.Admin.DataAsync(
            $$"""mutation { assignBorrower(commandId: "{{house.NewCommand()}}", borrowerId: "{{await IdAsync(borrower)}}", agentId: "{{await IdAsync(agent)}}") { id } }"""
        );
        // 300 too much, which go back.
        var owed = LendingHouse.TextOf(
            await house.Admin.DataAsync($$"""{ getPayoff(key: "{{loan}}") { amount { amount } } }"""),
            "getPayoff",
            "amount",
            "amount"
        );
        var paid = decimal.Parse(owed, System.Globalization.CultureInfo.InvariantCulture) + 300;
        var payment = LendingHouse.TextOf(
            (await agent.DataAsync(RequestCode(loan, FormattableString.Invariant($"{paid}"), "true"))).GetProperty(
                "requestPaymentCode"
            ),
            "key"
        );
        await agent.DataAsync(
            $$"""mutation { confirmRepayment(commandId: "{{house.NewCommand()}}", key: "{{payment}}", code: "{{await LendingHouse.CodeAsync(borrower, payment)}}") { status } }"""
        );
        var back = LendingHouse.TextOf(
            (
                await house.Admin.DataAsync(
                    $$"""mutation { addReturn(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", direction: REFUND, amount: { amount: "300", currency: "KES" }) { key } }"""
                )
            ).GetProperty("addReturn"),
            "key"
        );
        await agent.DataAsync(
            $$"""mutation { confirmReturn(commandId: "{{house.NewCommand()}}", key: "{{back}}", code: "{{await LendingHouse.CodeAsync(borrower, back)}}") { status } }"""
        );
        var held = (await agent.DataAsync("{ cashFloats { edges { node { givenBack { amount } held { amount } } } } }"))
            .GetProperty("cashFloats")
            .Nodes()
            .Single();
        Assert.Equal(
            ("300.00", owed),
            (LendingHouse.TextOf(held, "givenBack", "amount"), LendingHouse.TextOf(held, "held", "amount"))
        );
        Assert.Equal(
            "VALIDATION",
            await agent.CodeAsync(
                $$"""mutation { depositCash(commandId: "{{house.NewCommand()}}", amount: { amount: "{{FormattableString.Invariant($"{paid}")}}", currency: "KES" }, reference: "{{house.NewCommand()}}") { held { amount } } }"""
            )
        );
    }

    [Fact]
    public async Task A_project_for_invited_investors_is_open_to_borrowers_and_takes_no_requests()
    {
        var offer = JsonSerializer
            .SerializeToNode(LendingHouse.Offer("By invitation", "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]))!
            .AsObject();
        var (hidden, shown) = (await OpenAsync(offer, isPublic: false), await OpenAsync(offer, isPublic: true));
        var (borrower, _) = await house.BorrowerAsync("+254743000020");
        foreach (var project in (string[])[hidden, shown])
        {
            Assert.Equal(
                project,
                LendingHouse.TextOf(
                    await borrower.DataAsync($$"""{ project(key: "{{project}}") { key } }"""),
                    "project",
                    "key"
                )
            );
            Assert.Equal(
                "FORBIDDEN",
                await house.Investor.CodeAsync(
                    $$"""mutation { requestInvitation(commandId: "{{house.NewCommand()}}", projectKey: "{{project}}", message: "Please") { id } }"""
                )
            );
        }
    }

    [Fact]
    public async Task A_statement_of_account_shows_each_movement_to_the_borrower_admins_and_the_assigned_agent()
    {
        var (borrower, loan) = await PaidOutAsync("+254743000030", "Atieno Statement");
        await house.Admin.DataAsync(
            $$"""mutation { addRepayment(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "1234.50", currency: "KES" }, rail: BANK, proof: "{{house.NewCommand()}}") { key } }"""
        );
        var ask = $$"""{ accountStatement(key: "{{loan}}") { title mediaType content } }""";
        foreach (var client in (ApiClient[])[borrower, house.Admin, house.Agent])
        {
            var document = (await client.DataAsync(ask)).GetProperty("accountStatement");
            var text = Encoding.Latin1.GetString(Convert.FromBase64String(LendingHouse.TextOf(document, "content")));
            Assert.StartsWith("%PDF-", text, StringComparison.Ordinal);
            Assert.Equal("application/pdf", LendingHouse.TextOf(document, "mediaType"));
        }
        foreach (var client in (ApiClient[])[house.Stranger, (await house.BorrowerAsync("+254743000031")).Client])
            Assert.Equal("NOT_FOUND", await client.CodeAsync(ask));
    }

    private async Task<string> OpenAsync(JsonObject offer, bool isPublic)
    {
        (offer["isPublic"], offer["isInviteOnly"]) = (isPublic, true);
        var key = LendingHouse.TextOf(
            await house.Admin.DataAsync(
                "mutation($id: ID!, $offer: ProjectOfferInput!) { createProject(commandId: $id, offer: $offer) { key } }",
                new { id = house.NewCommand(), offer }
            ),
            "createProject",
            "key"
        );
        await house.Admin.DataAsync(
            "mutation($id: ID!, $key: ID!, $source: FundingSourceInput!) { addProjectFunding(commandId: $id, key: $key, source: $source) { key } }",
            new
            {
                id = house.NewCommand(),
                key,
                source = new
                {
                    id = "own",
                    type = "BANK",
                    networkName = "BANK",
                    tokenName = "KES",
                    tranche = "JUNIOR",
                    fundingMinAmount = LendingHouse.Kes("100"),
                    fundingMaxAmount = LendingHouse.Kes("2000000"),
                },
            }
        );
        await house.Admin.DataAsync(
            $$"""mutation { activateProject(commandId: "{{house.NewCommand()}}", key: "{{key}}") { status } }"""
        );
        return key;
    }

    private async Task<(ApiClient Borrower, string Loan)> PaidOutAsync(string phone, string name = "Some One")
    {
        var (borrower, person) = await house.BorrowerAsync(phone, name: name);
        var loan = await house.AppliedAsync(borrower, person);
        await house.PaidOutAsync(borrower, loan);
        return (borrower, loan);
    }

    private string RequestCode(string loan, string amount, string isUnusual = "false") =>
        $$"""mutation { requestPaymentCode(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}", amount: { amount: "{{amount}}", currency: "KES" }, isUnusual: {{isUnusual}}) { key } }""";

    private static async Task<string> IdAsync(ApiClient client) =>
        LendingHouse.TextOf(await client.DataAsync("{ me { id } }"), "me", "id");
}
