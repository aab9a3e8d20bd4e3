using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.CollateralCommands;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A loan of 60,000 needs a cover of 48,000, and a guarantor gives 18,000 of it.</summary>
public sealed class CollateralLimitTests
{
    private readonly GuaranteedLoan _loan = new GuaranteedLoan(security: new(1, RateE4.FromPercent(80))).By("18000");

    [Fact]
    public void An_item_can_count_for_nothing_or_for_its_whole_value()
    {
        Assert.Contains("needs 30000.00 KES more", Add(Kesh("50000"), percent: 0).Security.Shortfall!.Message);
        Assert.Contains("needs 1.00 KES more", Add(Kesh("29999"), percent: 100).Security.Shortfall!.Message);
    }

    [Fact]
    public void Twenty_items_of_the_highest_value_add_up()
    {
        for (var count = 0; count < 20; count++)
            Add(new(long.MaxValue / 20, Kes), percent: 100);
        Assert.Null(_loan.Security.Shortfall);
    }

    [Fact]
    public void An_item_of_a_paid_loan_needs_no_release()
    {
        Add(Kesh("30000"), percent: 100).Agreed().PaidOut().Pay("60000");
        Assert.Contains("no longer secures", _loan.Refusal(Release(proceeds: null)));
    }

    [Fact]
    public void An_item_is_sold_only_once()
    {
        Add(Kesh("30000"), percent: 100).Agreed().PaidOut().Agree(Release(_loan.Pay("20000")));
        Assert.Contains("no longer secures", _loan.Refusal(Release(_loan.Pay("100"))));
    }

    private GuaranteedLoan Add(Money value, int percent) => _loan.Do(new AddCollateral(
        Id, _loan.NextId, Admin, CollateralKind.Land, "sealed:it", value, _loan.Today, RateE4.FromPercent(percent)));

    private ProposeCorrection Release(PaymentKey? proceeds) =>
        _loan.Story.Correct(new(CorrectionKind.ReleaseCollateral) { Collateral = 1, Payment = proceeds }, _loan.Today);
}
