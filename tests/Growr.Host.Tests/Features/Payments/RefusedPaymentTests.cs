using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Payments;

/// <summary>Lists, books, exports and webhooks follow the journal, so a refusal must add nothing to it.</summary>
public sealed class RefusedPaymentTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _halima = null!;
    private LoanKey _loan;

    [Fact]
    public async Task A_repayment_that_its_loan_refuses_is_not_stored()
    {
        var early = new AddRepayment(_loan, Kes("500"), PaymentRail.Bank, "FT101", _node.Clock.Today.AddDays(-1));

        await StoresNothingAsync(Codes.Validation, early);
        await StoresNothingAsync(Codes.Validation, new RequestPaymentCode(_loan, Kes("60000")));
    }

    [Fact]
    public async Task A_repayment_with_a_used_reference_is_not_stored()
    {
        var entry = new AddRepayment(_loan, Kes("500"), PaymentRail.Bank, "FT101");
        await _lender.DoAsync(entry);

        await StoresNothingAsync(Codes.Duplicate, entry);
        await StoresNothingAsync(Codes.Duplicate, entry with { Rail = PaymentRail.MobileMoney });
        await StoresNothingAsync(Codes.Duplicate, entry with { TransferTotal = Kes("900") });
    }

    [Fact]
    public async Task A_payout_or_return_that_its_loan_refuses_is_not_stored()
    {
        await StoresNothingAsync(Codes.IllegalState, new AddDisbursement(_loan));
        await StoresNothingAsync(Codes.LimitExceeded, new AddReturn(_loan, PaymentDirection.Refund, Kes("100")));
    }

    [Fact]
    public async Task A_move_of_an_overpayment_that_is_not_there_is_not_stored()
    {
        var other = await _lender.LendAsync(_halima);

        await StoresNothingAsync(Codes.LimitExceeded, new MoveToLoan(_loan, Kes("100"), FromLoanKey: other));
    }

    [Fact]
    public async Task A_payment_whose_confirmation_is_refused_goes_on_waiting()
    {
        var payout = await _lender.WaitingPayoutAsync(_halima);
        await _lender.DoAsync(new AddRepayment(_loan, Kes("500"), PaymentRail.Bank, "FT101"));
        var confirm = new ConfirmDisbursement(payout.Key, Proof: "FT101");

        await StoresNothingAsync(Codes.Duplicate, confirm, _lender.SecondAdmin);

        var paid = await _lender.DoAsync(confirm with { Proof = "FT102" }, _lender.SecondAdmin);
        Assert.Equal(PaymentStatus.Confirmed, paid.Status);
    }

    [Fact]
    public async Task A_repayment_that_its_loan_no_longer_takes_goes_on_waiting()
    {
        var unusual = new AddRepayment(_loan, Kes("60000"), PaymentRail.Bank, "FT101");
        var waiting = await _lender.Gate.DoAsync(_lender.Admin, "unusual", unusual);
        await _lender.ReverseAsync((await _lender.LoanAsync(_loan)).Disbursement!.PaymentKey);

        await _lender.RefusalAsync(new ConfirmRepayment(waiting.Key, Proof: "FT101"), _lender.SecondAdmin);

        var after = (await _lender.AskAsync(new GetPayment(waiting.Key)))!;
        Assert.Equal((PaymentStatus.Pending, waiting.Version), (after.Status, after.Version));
    }

    [Fact]
    public async Task A_repeat_gets_its_payment_although_the_loan_would_refuse_another()
    {
        var order = new AddDisbursement(await _lender.SignedAsync());
        var first = await _lender.Gate.DoAsync(_lender.Admin, "order", order);
        await _lender.DoAsync(new ConfirmDisbursement(first.Key, Proof: "FT102"), _lender.SecondAdmin);

        var again = await _lender.Gate.DoAsync(_lender.Admin, "order", order);

        Assert.Equal((first.Key, PaymentStatus.Confirmed), (again.Key, again.Status));
    }

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await FoundAsync(_node.Api.Gate);
        _halima = await _lender.BorrowerAsync();
        _loan = await _lender.LendAsync(_halima);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    private async Task StoresNothingAsync(string code, Command<PaymentView> command, Caller? by = null)
    {
        var before = PaymentEventsCount();
        Assert.Equal(code, (await _lender.RefusalAsync(command, by)).Code);
        Assert.Equal(before, PaymentEventsCount());
    }

    private int PaymentEventsCount() =>
        _node.Node.Journal.Read(_lender.Tenant, 0, 1_000).Count(stored => stored.Event is IPaymentEvent);
}
