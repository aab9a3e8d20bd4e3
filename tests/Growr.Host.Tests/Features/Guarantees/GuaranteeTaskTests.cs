using Growr.Actors.Common;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>Amina guarantees Halima's loan, on a node without text messages.</summary>
public sealed class GuaranteeTaskTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Scene _scene = null!;
    private Member _amina = null!;
    private Member _halima = null!;
    private LoanKey _loan;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await (await FoundAsync(_node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        _scene = await new Scene(new(), _node, _lender).OpenAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
        _halima = await _lender.BorrowerAsync();
        _loan = await _lender.GuaranteedAsync(_halima, _amina);
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task A_notice_hides_no_refund_and_both_name_the_loan()
    {
        await _lender.DemandAsync(_loan, _node);
        await _lender.DoAsync(new AddRepayment(_loan, Kes("700"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        await _lender.PayOffAsync(_loan, more: "700");

        var loan = $"Loan {ShortNumber.Of(_loan.Value)} of Halima Njeri";
        (await SeeAsync("office/inbox")).Reads($"Pay KES 700.00 back to the guarantor Amina Yusuf {loan}",
            $"Tell the guarantor Amina Yusuf: The guarantee has ended. {loan}");
    }

    [Fact]
    public async Task The_notice_of_a_demand_goes_when_she_pays_and_lets_the_next_warning_come()
    {
        await _lender.DemandAsync(_loan, _node);
        (await SeeAsync("office/inbox")).Says("The guarantor is asked to pay.");

        await _lender.DoAsync(new AddRepayment(_loan, Kes("2060"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        (await SeeAsync("office/inbox")).Omits("is asked to pay");

        await _node.PassAsync(35);
        (await SeeAsync("office/inbox")).Says("Tell the guarantor Amina Yusuf: The borrower is behind");
    }

    [Fact]
    public async Task Notices_go_with_the_arrears_and_with_the_offer_of_a_new_schedule()
    {
        await _node.PassAsync(40);
        (await SeeAsync("office/inbox")).Says("The borrower is behind");
        await _lender.DoAsync(new AddRepayment(_loan, Kes("2060"), PaymentRail.Bank, "HALIMA1"));
        (await SeeAsync("office/inbox")).Omits("Tell the guarantor");

        await _lender.AgreeAsync(new RescheduleLoan(_loan, (await _lender.LoanAsync(_loan)).Terms, 9, "Ill"));
        (await SeeAsync("office/inbox")).Says("The new schedule waits for this guarantor's signature");
        await _lender.DoAsync(new DeclineNewPlan(_loan), _halima.Caller);
        (await SeeAsync("office/inbox")).Omits("Tell the guarantor");
        Assert.Empty(await _lender.AskAsync(new ListGuaranteeTasks()));
    }

    [Fact]
    public async Task Her_payment_is_listed_under_her_name_and_she_has_its_receipt()
    {
        await _lender.DemandAsync(_loan, _node);
        var own = await _lender.DoAsync(new AddRepayment(_loan, Kes("50"), PaymentRail.Bank, "HALIMA1"));
        var paid = await _lender.DoAsync(new AddRepayment(_loan, Kes("700"), PaymentRail.Bank, "AMINA1", Guarantee: 1));

        (await SeeAsync("office/money/payments")).Says("Amina Yusuf, as guarantor for Halima Njeri");
        (await SeeAsync($"office/money/payments/{paid.Key}")).Reads("Guarantor Amina Yusuf");
        var page = await SeeAsync($"office/loans/{_loan}");
        Assert.Matches(@"KES 700.00 received from a guarantor[^K]*Amina Yusuf", page.Text);
        Assert.Matches(@"A guarantor signed for KES 3,000.00[^K]*Amina Yusuf", page.Text);

        var receipt = await SeeAsync((await SeeAsync("my/guarantees", _amina)).LinkTo("receipts/"), _amina);
        receipt.Reads("KES 700.00", "Halima Njeri", "Amina Yusuf", "AMINA1");
        receipt.Omits("Left to repay");
        receipt.Omits($"loans/{_loan}");
        var shown = (await _lender.AskAsync(new GetPaymentReceipt(paid.Key), _amina.Caller))!;
        Assert.All(
            (object?[])[shown.MemberNumber, shown.Payment.OutstandingAfter, shown.Payment.Allocation], Assert.Null);
        Assert.Null(await _lender.AskAsync(new GetPaymentReceipt(own.Key), _amina.Caller));
        Assert.Null(await _lender.AskAsync(new GetPaymentReceipt(paid.Key), (await _lender.BorrowerAsync()).Caller));
    }

    private async Task<PageClient.Shown> SeeAsync(string place, Member? member = null) =>
        await (await _scene.BrowserAsync(member?.Caller)).GetAsync(place);
}
