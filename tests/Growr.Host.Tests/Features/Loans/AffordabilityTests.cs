using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>A borrower with a net income of 10,000 may pay 5,000 a month for all loans together.</summary>
public sealed class AffordabilityTests(LendingHouse house)
{
    private const string HalfOfIncome = """
        { "version": 1, "credentials": [{"id": "fin", "categories": ["financial-data"], "minIssuerLevel": "SELF"}],
          "rule": {"==": [1, 1]}, "affordability": {"credential": "fin", "maxShare": "0.5"} }
        """;

    [Fact]
    public async Task A_borrower_who_pays_3000_a_month_can_take_2000_more_but_not_2001_or_twice_at_once()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber(), hasProject: false);
        var (dear, free) = (await ProjectAsync(lender, "Dear", 200), await ProjectAsync(lender, "Free", 0));
        var member = await EarnerAsync(lender);
        var cancelled = await lender.ApplyAsync(member, free, "15000");
        Assert.Equal(Kes("5000"), MonthlyBurden.Of(cancelled));
        await lender.DoAsync(new CancelLoan(cancelled.Key, "Too much"), member.Caller);
        var running = await lender.LoanAsync(await lender.LendAsync(member, dear));
        Assert.Equal(Kes("3000"), MonthlyBurden.Of(running));
        Assert.Equal(Kes("70"),
            MonthlyBurden.Of(running with { Status = LoanStatus.WrittenOff, OutstandingAmount = Kes("70") }));
        Assert.Equal(Kes("9000"), MonthlyBurden.Of(running with
        {
            PlanTerms = running.Terms with { Type = LoanType.Bullet },
            Schedule = [running.Schedule[0] with { Principal = Kes("8000") }],
        }));

        var declined = await Assert.ThrowsAsync<RefusedError>(() => lender.ApplyAsync(member, free, "6003"));
        Assert.Equal(Checks.Affordable, Assert.Single(declined.Checks).Check);
        var faults = await Task.WhenAll(TryAsync(free, "6000"), TryAsync(dear, "4000"));
        Assert.Equal(Codes.NotEligible, Assert.IsType<RefusedError>(faults.Single(one => one != null)).Refusal.Code);

        async Task<Exception?> TryAsync(ProjectKey project, string amount) =>
            await Record.ExceptionAsync(() => lender.ApplyAsync(member, project, amount));
    }

    [Fact]
    public async Task A_top_up_takes_the_place_of_the_loan_that_it_settles()
    {
        var lender = await FoundAsync(house.Gate, number: NextNumber(), hasProject: false);
        var (project, member) = (await ProjectAsync(lender, "Free", 0), await EarnerAsync(lender));
        var running = await lender.LendAsync(member, project);

        var declined = await Assert.ThrowsAsync<RefusedError>(
            () => lender.ApplyAsync(member, project, "15003", isTopUp: true));
        var topUp = await lender.ApplyAsync(member, project, "15000", isTopUp: true);

        Assert.Equal(Checks.Affordable, Assert.Single(declined.Checks).Check);
        Assert.Equal((LoanStatus.Approved, running), (topUp.Status, topUp.Settles!.LoanKey));
    }

    private static Task<ProjectKey> ProjectAsync(Lender lender, string name, int rate) => lender.ProjectAsync(
        name, _ => new() { Type = LoanType.Flat, InterestRate = RateE4.FromPercent(rate) }, HalfOfIncome);

    private static async Task<Member> EarnerAsync(Lender lender)
    {
        var member = await lender.BorrowerAsync();
        await lender.DoAsync(new IssueVC(new()
        {
            Category = "financial-data",
            BorrowerId = member.Id,
            Claims = new()
            {
                ["provider_type"] = "MOBILE_MONEY",
                ["period_start"] = "2025-09-01",
                ["period_end"] = "2025-11-30",
                ["currency"] = "KES",
                ["avg_monthly_inflow"] = "18000.00",
                ["avg_monthly_outflow"] = "8000.00",
                ["transactions_count"] = 214,
            },
        }));
        return member;
    }
}
