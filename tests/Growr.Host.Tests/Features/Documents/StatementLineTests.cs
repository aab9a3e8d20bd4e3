using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Reports;
using Growr.Host.Tests.Features.Guarantees;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Documents;

/// <summary>Each line of a statement of account says whose money it was, and why.</summary>
public sealed class StatementLineTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _halima = null!, _amina = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await (await FoundAsync(_node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        _halima = await _lender.BorrowerAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact, Slow]
    public async Task A_guarantors_refund_is_owed_again_after_a_bounce_until_it_is_paid()
    {
        var loan = await PaidByGuarantorAsync();
        await _lender.PayOffAsync(loan, more: "300");
        var refund = await _lender.DoAsync(
            new AddReturn(loan, PaymentDirection.Refund, Kes("300"), Guarantee: 1, IsTransfer: true));
        await _lender.DoAsync(new ConfirmReturn(refund.Key, Proof: "BACK99"), _lender.SecondAdmin);
        var payoff = (await _lender.LoanAsync(loan)).Payments.Single(paid => paid.Guarantee is null);
        await _lender.ReverseAsync(payoff.PaymentKey, enteredWrongly: false);

        var text = await TextAsync(loan);

        var owed = (await _lender.LoanAsync(loan)).OutstandingAmount.MinorUnits / 100m;
        Assert.Matches($"Paid back to a guarantor .* that bounced .* owed again 300.00 {owed:N2} What is left", text);
        Assert.DoesNotContain("below zero", text);
        await _lender.PayOffAsync(loan);
        Assert.Contains("Used for what was owed again 300.00 -300.00", await TextAsync(loan));
    }

    [Fact, Slow]
    public async Task A_borrower_who_still_owes_her_guarantor_reads_that_first_and_no_thanks()
    {
        var loan = await PaidByGuarantorAsync();
        await _lender.PayOffAsync(loan);

        var text = await TextAsync(loan);

        Assert.Matches(@"Left to repay: KES.0\.00 You owe your guarantors KES.300\.00", text);
        Assert.DoesNotContain("Thank you", text);
    }

    [Fact, Slow]
    public async Task Money_that_has_not_changed_hands_is_no_refund_and_no_repayment()
    {
        var plain = await _lender.ProjectAsync("Plain");
        var other = await _lender.LendAsync(_halima, plain);
        await _lender.PayOffAsync(other, more: "500");
        var loan = await PaidByGuarantorAsync();
        await _lender.PayOffAsync(loan);
        await _lender.DoAsync(new MoveToLoan(loan, Kes("300"), FromLoanKey: other));
        var own = await _lender.LendAsync(_amina, plain);
        await _lender.DoAsync(new MoveToLoan(own, Kes("300"), FromLoanKey: loan));
        var topUp = (await _lender.ApplyAsync(_amina, plain, "9000", isTopUp: true)).Key;
        var agreement = await _lender.AskAsync(new GetLoanAgreement(topUp), _amina.Caller);
        await _lender.DoAsync(new SignLoan(topUp, agreement!.Hash, Pin), _amina.Caller);
        var payout = await _lender.DoAsync(new AddDisbursement(topUp));
        await _lender.DoAsync(new ConfirmDisbursement(payout.Key, Proof: "TOPUP1"), _lender.SecondAdmin);

        Assert.Contains("Moved to another loan 300.00", await TextAsync(other));
        Assert.Matches("Moved from another loan 300.00 .* Paid back to a guarantor 300.00", await TextAsync(loan));
        Assert.Matches("Paid from your refund as a guarantor 300.00 .* Kept back from a top-up", await TextAsync(own));
    }

    private async Task<LoanKey> PaidByGuarantorAsync()
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _node.PassAsync(34);
        await _lender.DoAsync(new AddRepayment(loan, Kes("300"), PaymentRail.Bank, "QK1234", Guarantee: 1));
        return loan;
    }

    private async Task<string> TextAsync(LoanKey loan)
    {
        var paper = (await _lender.AskAsync(new GetAccountStatement(loan)))!;
        return DocumentSamples.TextOf(new(paper.Title, Convert.FromBase64String(paper.Content)));
    }
}
