using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Features.Core;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Sheets;
using Growr.Features.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Amina pledges 4,000, of which Halima's loan of 6,000 takes 3,000.</summary>
public sealed class PledgeRoomTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _halima = null!, _amina = null!;
    private LoanKey _first;

    public async ValueTask InitializeAsync() => _node = await PortalNode.StartAsync(clock: new TestClock());

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task A_top_up_gets_the_room_of_the_loan_that_it_settles_and_an_earlier_bounce_does_not_take_it_twice()
    {
        await LendAsync(isSandbox: false);
        var cheque = await _lender.DoAsync(new AddRepayment(_first, Kes("2000"), PaymentRail.Bank, "CHQ1"));
        var topUp = await TopUpAsync();
        Assert.Equal(Kes("4000"), (await _lender.FiguresAsync(topUp)).Amount);

        await _lender.ReverseAsync(cheque.Key, enteredWrongly: false);

        Assert.True((await _lender.LoanAsync(_first)).OutstandingAmount.IsPositive);
        Assert.Equal(GuaranteeStatus.Ended, await StatusAsync(_first));
        Assert.Equal(GuaranteeStatus.Running, await StatusAsync(topUp));
    }

    [Fact]
    public async Task Her_earlier_guarantee_holds_again_when_the_payout_of_the_top_up_is_reversed()
    {
        await LendAsync(isSandbox: false);
        var topUp = await TopUpAsync();

        await _lender.ReverseAsync((await _lender.LoanAsync(topUp)).Disbursement!.PaymentKey, enteredWrongly: false);
        await _node.Node.IdleAsync();

        Assert.Equal(GuaranteeStatus.Running, await StatusAsync(_first));
        Assert.Equal(GuaranteeStatus.Signed, await StatusAsync(topUp));
    }

    [Fact]
    public async Task A_top_up_gets_no_room_from_a_guarantee_on_which_she_has_paid()
    {
        await LendAsync(isSandbox: false);
        await _node.PassAsync(31);
        await _lender.DoAsync(new AddRepayment(_first, Kes("2000"), PaymentRail.Bank, "OWN1"));
        var topUp = (await _lender.ApplyAsync(_halima, _lender.Project, "8000", isTopUp: true)).Key;
        await _lender.TellAllAsync(topUp);
        Assert.Equal(GuaranteeStatus.Signed, await StatusAsync(topUp));

        await _lender.DoAsync(new AddRepayment(_first, Kes("50"), PaymentRail.Bank, "AMINA1", Guarantee: 1));

        Assert.Contains("above their limit", (await _lender.RefusalAsync(new ApproveLoan(topUp))).Message);
    }

    [Fact]
    public async Task In_a_sandbox_her_payment_holds_the_pledge_for_thirty_business_days()
    {
        await LendAsync(isSandbox: true);
        await MoveAsync(days: 34);
        await _lender.DoAsync(new AddRepayment(_first, Kes("300"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        await _lender.PayOffAsync(_first, more: "300");

        await MoveAsync(days: 30);
        Assert.Equal(Kes("1000"), await FreeAsync());
        await MoveAsync(days: 1);
        Assert.Equal(Kes("4000"), await FreeAsync());

        var next = await _lender.DraftAsync(_halima);
        await _lender.TellAllAsync(next);
        await _lender.PayOutAsync(next, _halima);
        Assert.Equal(GuaranteeStatus.Released, await StatusAsync(_first));
    }

    private async Task LendAsync(bool isSandbox)
    {
        var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), 0) with { IsSandbox = isSandbox };
        await _node.Node.AddOrganizationAsync(organization);
        _lender = await (await OpenAsync(_node.Api.Gate, organization, 0, hasProject: false)).WithGuaranteesAsync();
        _halima = await _lender.BorrowerAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
        await _lender.GroupAsync("4000", _halima, _amina);
        await _lender.PledgeAsync(_halima, _amina);
        _first = await _lender.DraftAsync(_halima);
        await _lender.TellAllAsync(_first);
        await _lender.PayOutAsync(_first, _halima);
    }

    private async Task<LoanKey> TopUpAsync()
    {
        await _node.PassAsync(5);
        var topUp = (await _lender.ApplyAsync(_halima, _lender.Project, "8000", isTopUp: true)).Key;
        await _lender.TellAllAsync(topUp);
        await _lender.PayOutAsync(topUp, _halima);
        await _node.Node.IdleAsync();
        return topUp;
    }

    private async Task MoveAsync(int days)
    {
        await _node.Node.AdvanceAsync(TimeSpan.FromSeconds(1));
        await _lender.DoAsync(new MoveBusinessDate((await _node.Node.TodayAsync(_lender.Tenant)).AddDays(days)));
    }

    private async Task<Money?> FreeAsync() =>
        Assert.Single(await _lender.AskAsync(new ListPledges(), _amina.Caller)).Free;

    private async Task<GuaranteeStatus> StatusAsync(LoanKey loan) =>
        Assert.Single((await _lender.AskAsync(new GetLoanSecurity(loan)))!.Guarantees).Status;
}
