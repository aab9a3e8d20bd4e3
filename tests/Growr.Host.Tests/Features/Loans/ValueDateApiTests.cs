using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>Money counts from the day it moved, and instalments are due on days on which people can pay.</summary>
public sealed class ValueDateApiTests
{
    [Fact]
    public async Task Transfers_count_from_their_value_date_whenever_somebody_enters_them()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (borrower, person) = await house.BorrowerAsync("+254739100001");
        var loan = await AppliedAsync(
            house,
            borrower,
            await house.ApplicationAsync(borrower, person, house.Project),
            form => form["payoutTo"] = new JsonObject { ["rail"] = "BANK", ["target"] = "KE-0011-2233" }
        );
        await house.SignedAsync(borrower, loan);
        var payout = LendingHouse.TextOf(
            await house.Admin.DataAsync(
                $$"""mutation { addDisbursement(commandId: "vd-1", loanKey: "{{loan}}") { key } }"""
            ),
            "addDisbursement",
            "key"
        );
        await CloseUntilAsync(house, new DateOnly(2026, 1, 19));
        Assert.Equal("VALIDATION", await house.SecondAdmin.CodeAsync(Confirm(payout, "2026-01-20")));
        Assert.Equal("VALIDATION", await house.SecondAdmin.CodeAsync(Confirm(payout, "2026-01-11")));
        await house.SecondAdmin.DataAsync(Confirm(payout));
        Assert.Equal(
            """{"startDate":"2026-01-19"}""",
            $"{(await borrower.DataAsync($$"""{ loan(key: "{{loan}}") { startDate } }""")).GetProperty("loan")}"
        );
        Assert.Equal(
            "20000.00",
            LendingHouse.TextOf(
                await borrower.DataAsync($$"""{ getPayoff(key: "{{loan}}") { amount { amount } } }"""),
                "getPayoff",
                "amount",
                "amount"
            )
        );

        // Due on Thursday, 19 February, paid on Wednesday, entered on Monday.
        await CloseUntilAsync(house, new DateOnly(2026, 2, 23));
        Assert.Equal(4, (await LoanAsync(house, loan)).GetProperty("daysPastDue").GetInt32());
        var paid = Repay(loan, "2026-02-18");
        Assert.Equal("VALIDATION", await house.Admin.CodeAsync(Repay(loan, "2026-02-24")));
        Assert.Equal(
            "VALIDATION",
            await house.Admin.CodeAsync(Repay(loan, "2026-01-18").Replace("vd-3", "vd-4", StringComparison.Ordinal))
        );
        Assert.Equal(
            "2026-02-18",
            LendingHouse.TextOf(await house.Admin.DataAsync(paid), "addRepayment", "facts", "on")
        );
        Assert.Equal(0, (await LoanAsync(house, loan)).GetProperty("daysPastDue").GetInt32());
        Assert.Equal(
            "2026-02-18",
            LendingHouse.TextOf((await LoanAsync(house, loan)).GetProperty("schedule")[0], "settledOn")
        );
        Assert.Equal(
            "CONFLICT",
            await house.Admin.CodeAsync(paid.Replace("2026-02-18", "2026-02-17", StringComparison.Ordinal))
        );
        Assert.Equal(
            "2026-02-18",
            LendingHouse.TextOf(await house.Admin.DataAsync(paid), "addRepayment", "facts", "on")
        );
        Assert.Contains(
            "2026-02-18",
            $"{await house.Admin.DataAsync("""{ payments(first: 9, fromOn: "2026-02-18", untilOn: "2026-02-18") { edges { node { facts { on } } } } }""")}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Due_dates_follow_the_borrowers_choice_and_the_working_days_of_the_day_it_was_agreed()
    {
        await using var house = new LendingHouse();
        await house.InitializeAsync();
        var (borrower, person) = await house.BorrowerAsync("+254739100002");
        Assert.Equal(
            "VALIDATION",
            await house.Admin.CodeAsync(
                Update(1, "daysOff: [MONDAY, TUESDAY, WEDNESDAY, THURSDAY, FRIDAY, SATURDAY, SUNDAY]")
            )
        );
        await house.Admin.DataAsync(
            Update(
                1,
                """dueOnDayOff: NEXT, daysOff: [SATURDAY, SUNDAY], holidays: [{ name: "Easter Monday", on: "2026-04-06" }, { name: "Labour Day", on: "2026-05-01", isYearly: true }]"""
            )
        );
        var quote =
            $$"""{ quoteLoan(projectKey: "{{house.Project}}", amount: { amount: "20000", currency: "KES" }, duration: 4, dueDay: 5) { interest { amount } schedule { due movedFrom } } }""";
        const string wanted =
            """[{"due":"2026-02-05","movedFrom":null},{"due":"2026-03-05","movedFrom":null},{"due":"2026-04-07","movedFrom":"2026-04-05"},{"due":"2026-05-05","movedFrom":null}]""";
        var quoted = (await borrower.DataAsync(quote)).GetProperty("quoteLoan");
        Assert.Equal(wanted, quoted.GetProperty("schedule").GetRawText());
        Assert.Equal(
            "VALIDATION",
            await borrower.CodeAsync(quote.Replace("dueDay: 5", "firstDueOn: \"2026-01-13\"", StringComparison.Ordinal))
        );

        var loan = await AppliedAsync(
            house,
            borrower,
            await house.ApplicationAsync(borrower, person, house.Project, duration: 4),
            form => form["dueDay"] = 5
        );
        await house.Admin.DataAsync(
            $$"""mutation { approveLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}") { status } }"""
        );
        var agreement = $$"""{ loanAgreement(key: "{{loan}}") { hash } }""";
        var before = $"{await borrower.DataAsync(agreement)}";
        await house.Admin.DataAsync(Update(2, "dueOnDayOff: SAME"));
        Assert.Equal(before, $"{await borrower.DataAsync(agreement)}");
        await house.AgreedAsync(borrower, loan);
        var payment = LendingHouse.TextOf(
            await house.Admin.DataAsync(
                $$"""mutation { addDisbursement(commandId: "{{house.NewCommand()}}", loanKey: "{{loan}}") { key } }"""
            ),
            "addDisbursement",
            "key"
        );
        await house.Agent.DataAsync(
            $$"""mutation { confirmDisbursement(commandId: "{{house.NewCommand()}}", key: "{{payment}}", code: "{{await LendingHouse.CodeAsync(borrower, payment)}}") { status } }"""
        );
        Assert.Equal(
            wanted,
            (await borrower.DataAsync($$"""{ getSchedule(key: "{{loan}}") { due movedFrom } }"""))
                .GetProperty("getSchedule")
                .GetRawText()
        );
        Assert.DoesNotContain("2026-04-07", $"{await borrower.DataAsync(quote)}", StringComparison.Ordinal);

        // A new plan is made by the calendar of its day, and keeps the day of the month.
        await house.Admin.DataAsync(Update(3, "dueOnDayOff: PREVIOUS, daysOff: [SUNDAY]"));
        var proposal = (
            await house.Admin.DataAsync(
                $$"""
                mutation { rescheduleLoan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", terms: { type: FLAT, interestRate: "12" }, duration: 3, reason: "Drought") { proposal { number dueDates { dayOfMonth } } } }
                """
            )
        ).GetProperty("rescheduleLoan").GetProperty("proposal");
        await house.SecondAdmin.DataAsync(
            $$"""mutation { confirmLoanChange(commandId: "{{house.NewCommand()}}", key: "{{loan}}", proposal: {{proposal.GetProperty("number")}}) { status } }"""
        );
        var paper = await borrower.DataAsync($$"""{ newPlanAgreement(key: "{{loan}}") { hash } }""");
        await borrower.DataAsync(
            $$"""mutation { signNewPlan(commandId: "{{house.NewCommand()}}", key: "{{loan}}", contractHash: "{{LendingHouse.TextOf(paper, "newPlanAgreement", "hash")}}", pin: "{{ApiClient.Pin}}") { status } }"""
        );
        Assert.Equal(
            """[{"due":"2026-02-05"},{"due":"2026-03-05"},{"due":"2026-04-04"}]""",
            (await borrower.DataAsync($$"""{ getSchedule(key: "{{loan}}") { due } }"""))
                .GetProperty("getSchedule")
                .GetRawText()
        );

        string Update(int version, string days) =>
            $$"""mutation { updateOrganization(commandId: "{{house.NewCommand()}}", expectedVersion: {{version}}, changes: { workingDays: { {{days}} } }) { workingDays { daysOff } } }""";
    }

    private static async Task<string> AppliedAsync(
        LendingHouse house,
        ApiClient borrower,
        object application,
        Action<JsonObject> more
    )
    {
        var form = JsonSerializer.SerializeToNode(application)!.AsObject();
        more(form);
        return LendingHouse.TextOf(
            await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = form }),
            "applyForLoan",
            "key"
        );
    }

    /// <summary>Until this is the business date.</summary>
    private static async Task CloseUntilAsync(LendingHouse house, DateOnly day)
    {
        var days = new EndOfDay(house.Node, new TenantId(house.Organization));
        await days.CloseAsync(
            (await house.Node.Dates.OfAsync(new TenantId(house.Organization)))!.Value,
            day.AddDays(-1),
            TestContext.Current.CancellationToken
        );
        Assert.Empty(days.Late);
    }

    private static async Task<JsonElement> LoanAsync(LendingHouse house, string loan) =>
        (
            await house.Admin.DataAsync($$"""{ loan(key: "{{loan}}") { daysPastDue schedule { settledOn } } }""")
        ).GetProperty("loan");

    private static string Confirm(string payment, string? on = null) =>
        $$"""mutation { confirmDisbursement(commandId: "vd-2", key: "{{payment}}", proof: "FT-1"{{(on is null ? "" : $", valueDate: \"{on}\"")}}) { status } }""";

    private static string Repay(string loan, string on) =>
        $$"""mutation { addRepayment(commandId: "vd-3", loanKey: "{{loan}}", rail: BANK, amount: { amount: "3600", currency: "KES" }, proof: "FT-2", valueDate: "{{on}}") { facts { on } } }""";
}
