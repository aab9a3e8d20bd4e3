using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.GuaranteeCommands;
using static Growr.Actors.Tests.Lending.GuaranteedLoan;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>A cheque bounces after the loan has ended. A top-up may have taken her pledge by then.</summary>
public sealed class TopUpPledgeTests
{
    private readonly GuaranteedLoan _loan = new(security: new(1, RateE4.FromPercent(100)));

    [Theory]
    [InlineData(true, true, GuaranteeStatus.Ended)]
    [InlineData(true, false, GuaranteeStatus.Running)]
    [InlineData(false, true, GuaranteeStatus.Running)]
    public void Her_guarantee_revives_unless_it_was_a_pledge_and_a_top_up_has_ended_it(
        bool isPledged, bool isTopUp, GuaranteeStatus status)
    {
        var cheque = Lend(isPledged);
        Settle(isTopUp);
        Assert.Equal(status, _loan.Bounce(cheque)[Amina].Status);
    }

    [Fact]
    public void It_revives_after_a_top_up_if_she_has_paid_under_it()
    {
        var cheque = Lend(isPledged: true);
        _loan.Pay("100", Amina);
        Settle(isTopUp: true);
        Assert.Equal(GuaranteeStatus.Running, _loan.Bounce(cheque)[Amina].Status);
    }

    [Fact]
    public void Nothing_is_paid_out_while_one_of_two_members_has_not_been_told_of_her_pledge()
    {
        Assert.NotNull(Pledging.PayoutFault([null, new(GuarantorNews.Pledged, Now)]));
        Assert.Null(Pledging.PayoutFault([null, null]));
    }

    private PaymentKey Lend(bool isPledged)
    {
        if (isPledged)
            _loan.Do(new TakePledges(Id, _loan.NextId, Borrower, [new("sealed:her", Hash, Kesh("60000"), null)]));
        else
            _loan.By("60000");
        return _loan.Tell().Agreed().PaidOut().Until(new(2026, 2, 16)).Pay("2000");
    }

    private void Settle(bool isTopUp) =>
        _loan.Do(_loan.Payment(_loan.Payoff) with { TopUp = isTopUp ? new(new("loan-2"), new("out-2"), null) : null });
}
