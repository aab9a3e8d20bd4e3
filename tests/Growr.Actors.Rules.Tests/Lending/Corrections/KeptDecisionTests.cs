using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>What the payout of <see cref="SixInstalments"/> keeps when it is entered again.</summary>
public sealed class KeptDecisionTests
{
    private readonly BookedLoan _loan = Lent(Flat with { Penalty = new() { BounceFee = Kesh("500") } });

    private ILoanCommand Fee =>
        _loan.Story.Correct(new(CorrectionKind.ChargeBounceFee) { Payment = new("cheque") }, _loan.Today);

    [Theory]
    [InlineData(20, "12220")]
    [InlineData(21, "12720")]
    public void A_waiver_stays_unless_it_dates_from_before_the_right_day(int rightDay, string owed)
    {
        Assert.True(_loan.On(Day(1, 20)).Try(_loan.Waiver(WaivedCharge.Principal, "500")));
        _loan.On(Day(1, 25));
        EnterAgain(Day(1, rightDay));
        Assert.Equal(Kesh(owed), _loan.Loan.Account!.Outstanding);
    }

    [Fact]
    public void A_pause_stays()
    {
        Assert.True(_loan.On(Day(2, 15)).Try(_loan.Story.Pause(Day(2, 15), Day(3, 15))));
        _loan.On(Day(3, 1));
        EnterAgain(Day(1, 16));
        Assert.Equal(0, LoanViews.On(_loan.Loan, _loan.Today).DaysPastDue);
    }

    [Theory]
    [InlineData(17, true)]
    [InlineData(18, false)]
    public void A_bounce_fee_stays_once_and_the_accounts_keep_a_cheque_from_the_right_day_on(int rightDay, bool isKept)
    {
        _loan.On(Day(1, 17)).Pay("cheque", "2120");
        Assert.True(_loan.On(Day(1, 22)).Try(_loan.Reversal("cheque") with { On = _loan.Today }));
        Assert.True(_loan.Try(Fee));

        EnterAgain(Day(1, rightDay));

        Assert.False(_loan.Try(Fee));
        Assert.Equal(Kesh("13220"), _loan.Past().GoTo(_loan.Today).State.Account!.Outstanding);
        Assert.Equal(isKept, _loan.Postings(default, _loan.Today).Exists(posting => posting.On == Day(1, 17)
            && posting.Document == "cheque"));
    }

    [Fact]
    public void A_closed_month_keeps_its_bounced_cheque()
    {
        _loan.On(Day(1, 17)).Pay("cheque", "2120");
        Assert.True(_loan.On(Day(1, 22)).Try(_loan.Reversal("cheque") with { On = _loan.Today }));
        _loan.On(Day(2, 5)).Close(Day(1, 31));
        var january = _loan.Journal(Day(1, 31));

        EnterAgain(Day(1, 16));

        Assert.Equal(january, _loan.Journal(Day(1, 31)));
    }

    private void EnterAgain(DateOnly rightDay)
    {
        var reversal = new LoanCommands.ReverseDisbursement(Id, _loan.Story.NextId, Admin, new("out"), "wrong day");
        Assert.True(_loan.Try(reversal with { On = PaidOutOn, EnteredWrongly = true }));
        Assert.True(_loan.Try(_loan.Story.PayOut("again") with { Amount = Kesh("12000"), On = rightDay }));
    }
}
