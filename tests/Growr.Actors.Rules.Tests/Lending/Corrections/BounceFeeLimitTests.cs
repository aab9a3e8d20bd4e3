using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Tests.Lending.LoanStories;
using static Growr.Actors.Tests.Lending.SixInstalments;

namespace Growr.Actors.Tests.Lending;

/// <summary>A cheque for the first of <see cref="SixInstalments"/> bounces on 18 February, which can cost 500.
/// </summary>
public sealed class BounceFeeLimitTests
{
    private readonly BookedLoan _loan =
        Lent(Flat with { ToleranceMinorUnits = 5000, Penalty = new() { BounceFee = Kesh("500") } });

    public BounceFeeLimitTests()
    {
        _loan.On(Day(2, 15)).Pay("cheque", "2120");
        Assert.True(_loan.On(Day(2, 18)).Try(_loan.Reversal("cheque")));
    }

    private ILoanCommand Fee =>
        _loan.Story.Correct(new(CorrectionKind.ChargeBounceFee) { Payment = new("cheque") }, _loan.Today);

    [Fact]
    public void A_loan_that_owes_only_a_rest_within_the_tolerance_gets_no_fee()
    {
        _loan.Pay("cash", "12680");
        Assert.Equal(Codes.LimitExceeded, _loan.Refusal(Fee).Code);
    }

    [Fact]
    public void The_fee_lapses_if_the_loan_is_written_off_from_an_earlier_day()
    {
        Assert.True(_loan.Try(Fee));
        Assert.True(_loan.Try(_loan.EarlyWriteOff(Day(2, 16))));
        Assert.Equal(Kesh("12720"), _loan.Loan.Account!.Outstanding);
    }
}
