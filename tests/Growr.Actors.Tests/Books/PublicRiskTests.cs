using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Tests.Books.Coop;

namespace Growr.Actors.Tests.Books;

/// <summary>A lender who reschedules, pauses or writes off publishes no better month than one who does not.</summary>
public sealed class PublicRiskTests
{
    private static readonly LoanTerms Capitalising = new()
    {
        Type = LoanType.Declining,
        InterestRate = RateE4.FromPercent(24),
        GracePeriod = 6,
        GraceMode = GraceMode.Capitalise,
    };

    [Theory]
    [InlineData("nothing")]
    [InlineData("pause")]
    [InlineData("plan")]
    public void What_was_missed_stays_missed(string change)
    {
        var coop = PaidOnce();
        foreach (var loan in coop.Loans)
            if (change == "plan")
                Reschedule(coop, loan);
            else if (change == "pause")
                Pause(coop, loan);
        var april = MonthOf(coop, 4);
        Assert.Equal((33, 33, 100, Shillings(60_000_00)),
            (april.RepaymentRatePercent, april.OnTimePercent, april.AtRiskPercent, april.OutstandingPrincipal));
        Assert.Equal(25, MonthOf(coop, 5).RepaymentRatePercent);
    }

    [Fact]
    public void A_day_that_an_earlier_release_closed_gives_the_month_of_that_release()
    {
        var coop = PaidOnce(withRisk: false);
        coop.Loans.ForEach(loan => Reschedule(coop, loan));
        var april = MonthOf(coop, 4);
        Assert.Equal((100, 100, null), (april.RepaymentRatePercent, april.OnTimePercent, april.AtRisk()));
    }

    [Fact]
    public void Money_under_a_new_plan_pays_what_was_missed_but_not_on_time()
    {
        var coop = PaidOnce();
        coop.Loans.ForEach(loan => Reschedule(coop, loan));
        coop.Loans.ForEach(loan => coop.RepayMobile(loan, Shillings(6_640_00)));
        var may = MonthOf(coop, 5);
        Assert.Equal((100, 50), (may.RepaymentRatePercent, may.OnTimePercent));
    }

    [Fact]
    public void Loans_that_are_written_off_stay_at_risk()
    {
        var coop = PaidOnce();
        var ledger = coop.Ledger;
        ledger.GoTo(2026, 9, 20);
        foreach (var loan in coop.Loans)
            Confirm(coop, new LoanCommands.ProposeWriteOff(Id(loan), ledger.Next(), Ledger.Admin, ledger.Today, "ill"));
        var month = MonthOf(coop, 9);
        Assert.Equal((0, 100, 16), (month.Par30Percent, month.AtRiskPercent, month.RepaymentRatePercent));
    }

    [Fact]
    public void Waived_principal_does_not_count_as_paid()
    {
        var coop = PaidOnce();
        var waiver = new LoanCorrection(CorrectionKind.Waive)
        {
            Charge = WaivedCharge.Principal,
            Amount = Shillings(4_000_00),
        };
        coop.Loans.ForEach(loan => Confirm(coop, new LoanCommands.ProposeCorrection(
            Id(loan), coop.Ledger.Next(), Ledger.Admin, coop.Ledger.Today, waiver, "ill")));
        Assert.Equal(33, MonthOf(coop, 4).RepaymentRatePercent);
    }

    [Fact]
    public void The_share_is_a_band_where_its_gap_to_PAR_30_is_one_persons_loan()
    {
        var coop = PaidOnce();
        coop.Loans[1..].ForEach(loan => coop.RepayMobile(loan, Shillings(4_460_00)));
        Pause(coop, coop.Loans[0]);
        var april = MonthOf(coop, 4);
        Assert.Equal((0, null, new Band(25, 50)), (april.Par30Percent, april.AtRiskPercent, april.AtRiskBand));
    }

    /// <summary>Gives a loan a plan that adds 2 % to its principal each month.</summary>
    internal static void Reschedule(Coop coop, LoanKey loan)
    {
        Confirm(coop,
            new LoanCommands.ProposeReschedule(Id(loan), coop.Ledger.Next(), Ledger.Admin, Capitalising, 12, "dry"));
        coop.Ledger.Do(coop.SignPlan(loan));
    }

    private static void Pause(Coop coop, LoanKey loan) => Confirm(coop, new LoanCommands.ProposeCorrection(
        Id(loan), coop.Ledger.Next(), Ledger.Admin, coop.Ledger.Today,
        new(CorrectionKind.Pause) { FromOn = new(2026, 3, 1), UntilOn = new(2027, 1, 1) }, "flood"));

    internal static void Confirm(Coop coop, ILoanCommand proposal)
    {
        var ledger = coop.Ledger;
        ledger.Do(proposal);
        ledger.Do(new LoanCommands.ConfirmProposal(proposal.EntityId, ledger.Next(), Ledger.Second, ledger.Today));
    }

    /// <summary>Six loans have paid their first instalment, and missed two.</summary>
    private static Coop PaidOnce(bool withRisk = true)
    {
        var coop = new Coop { Ledger = { WithBands = true, WithRisk = withRisk } };
        for (var person = 0; person < 6; person++)
            coop.RepayMobile(coop.Lend(person, Shillings(12_000_00)), Shillings(2_180_00));
        coop.Ledger.GoTo(2026, 4, 20);
        return coop;
    }

    private static PublishedMonth MonthOf(Coop coop, int month)
    {
        coop.Ledger.GoTo(2026, month + 1, 3);
        return PublishedMonth.Of(
            coop.Ledger.Book("loans", isPublic: true)[BookKeys.Aggregate(Public, $"2026-{month:00}")], Kes);
    }
}
