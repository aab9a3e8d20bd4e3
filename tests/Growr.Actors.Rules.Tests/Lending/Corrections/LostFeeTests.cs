using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>Release 1.5.0 has lost a bounce fee of 500 with the payout that was entered again.</summary>
public sealed class LostFeeTests
{
    private static readonly LoanCorrection Fee = new(CorrectionKind.ChargeBounceFee) { Payment = new("cheque") };

    [Fact]
    public void It_is_charged_once_when_the_next_day_ends_and_makes_no_paid_instalment_late()
    {
        var loan = Corrected(Day(1, 16)).Begin(Day(2, 16));
        loan.Pay("first", "2120");
        loan.Begin(Day(3, 2)).CloseBeforeUpgrade(Day(2, 28));
        var closed = loan.Journal(Day(2, 28));
        Assert.Equal((Kesh("0"), DateOnly.MinValue), (loan.Loan.Account!.Penalties, LoanDays.NextChangeOn(loan.Loan)));

        loan.On(Day(3, 3)).On(Day(3, 4));

        var account = loan.Loan.Account!;
        Assert.Equal((Kesh("500"), true), (account.Penalties, account.IsOnTime));
        Assert.Equal((Day(3, 2), Admin), loan.Story.Events.OfType<LoanEvents.BounceFeeCharged>()
            .Select(fee => (fee.On, fee.ProposedBy)).Last());
        Assert.Equal(Day(3, 16), LoanDays.NextChangeOn(loan.Loan));
        Assert.Equal(closed, loan.Journal(Day(2, 28)));
        Assert.Equal(Kesh("500"), loan.Past().GoTo(loan.Today).State.Account!.Penalties);
        Assert.False(loan.Try(loan.Story.Correct(Fee, loan.Today)));
    }

    [Fact]
    public void An_open_proposal_outlasts_that()
    {
        var loan = Corrected(Day(1, 16));
        loan.Loan = loan.Story.Do(loan.Loan, loan.Waiver(WaivedCharge.Principal, "100"));
        var after = loan.Story.Do(loan.Loan, loan.Story.End(loan.Today));
        Assert.Equal((Kesh("500"), loan.Loan.Proposal), (after.Account!.Penalties, after.Proposal));
    }

    [Theory]
    [InlineData("2120", 20)]
    [InlineData("12720", 25)]
    public void It_is_not_charged_if_the_cheque_counts_after_all_or_the_loan_is_repaid(string paid, int day)
    {
        var loan = Corrected(Day(1, 16));
        loan.Pay("again", paid, Day(1, day));
        Assert.Equal(Kesh("0"), loan.On(Day(1, 27)).Loan.Account!.Penalties);
    }

    [Theory]
    [InlineData(23, true)]
    [InlineData(16, false)]
    public void Nor_if_it_dates_from_before_the_right_payout_or_the_first_one_came_back(int day, bool wasMistake) =>
        Assert.Equal(Kesh("0"), Corrected(Day(1, day), wasMistake).On(Day(1, 27)).Loan.Account!.Penalties);

    private static BookedLoan Corrected(DateOnly paidOutOn, bool wasMistake = true)
    {
        var loan = Lent(Flat with { Penalty = new() { BounceFee = Kesh("500") } });
        loan.On(Day(1, 20)).Pay("cheque", "2120");
        Assert.True(loan.On(Day(1, 22)).Try(loan.Reversal("cheque") with { On = loan.Today }));
        Assert.True(loan.Try(loan.Story.Correct(Fee, loan.Today)));
        loan.On(Day(1, 25)).Story.Storing<LoanEvents.LoanDisbursed>(payout => payout with { KeepsDecisions = false });
        Assert.True(loan.Try(new LoanCommands.ReverseDisbursement(Id, loan.Story.NextId, Admin, new("out"), "Day")
        {
            On = PaidOutOn,
            EnteredWrongly = wasMistake,
        }));
        Assert.True(loan.Try(loan.Story.PayOut("right") with { Amount = Kesh("12000"), On = paidOutOn }));
        return loan;
    }
}
