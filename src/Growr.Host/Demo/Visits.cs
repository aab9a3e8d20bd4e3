using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Credentials;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Core;
using Growr.Features.Credentials;
using Growr.Features.Funding;
using Growr.Features.Loans;
using Growr.Features.Origination;
using Growr.Features.Payments;
using Growr.Node.Running;

namespace Growr.Host.Demo;

/// <summary>A loan of the story, and whose it is.</summary>
internal sealed record Borrowed(LoanKey Key, Caller Borrower);

/// <summary>What borrowers, their agent and the admin do about the loans of one project.</summary>
internal sealed class Visits(Stage stage, ProjectKey project)
{
    public ProjectKey Project => project;

    /// <summary>Somebody registers, asks what the project wants, and applies with that from their own wallet.</summary>
    /// <exception cref="RefusedError">The application was declined.</exception>
    public async Task<Borrowed> ApplyAsync(Person person, Money amount, int duration)
    {
        var borrower = await stage.RegisterAsync(person.Name);
        var request = await stage.DoAsync(borrower, new CreatePresentationRequest(project));
        WalletChoice.TryChoose(Presenting.CriteriaOf(Cast.Criteria), person.Wallet, stage.Now, out var chosen, out _);
        var terms = new PresentationTerms(request.Audience, request.Nonce, stage.Now);
        var shown = WalletChoice.Present(chosen, terms, person.Signer);
        return await ApplyAsync(borrower, amount, duration, request.Id, shown);
    }

    /// <summary>A borrower applies with what the node keeps for them.</summary>
    public async Task<Borrowed> ApplyAsync(Caller borrower, Money amount, int duration)
    {
        var request = await stage.DoAsync(borrower, new CreatePresentationRequest(project));
        var shown = await stage.DoAsync(borrower, new CreateVCPresentation(request.Id));
        return await ApplyAsync(borrower, amount, duration, request.Id, shown.Presentations);
    }

    /// <summary>The borrower signs, the admin orders the payout, and the agent hands it over for a code.</summary>
    public async Task PayOutAsync(Borrowed loan)
    {
        var agreement = await stage.AskAsync(loan.Borrower, new GetLoanAgreement(loan.Key));
        await stage.DoAsync(loan.Borrower, new SignLoan(loan.Key, agreement!.Hash, stage.Pin));
        var payout = await stage.DoAsync(stage.Admin, new AddDisbursement(loan.Key));
        await stage.DoAsync(stage.Agent, new ConfirmDisbursement(payout.Key, (await CodeAsync(loan)).Code));
        stage.Undrawn += payout.Facts.Amount;
    }

    /// <summary>The supplier's goods arrive, the agent says so, and the borrower confirms it with a code.</summary>
    public async Task DeliverAsync(Borrowed loan, string service, int quantity)
    {
        await stage.DoAsync(stage.Agent, new RequestServiceOtp(loan.Key, service, quantity));
        var sent = await CodeAsync(loan);
        await stage.DoAsync(loan.Borrower, new ConfirmService(loan.Key, new ServiceKey(sent.Key), sent.Code));
    }

    /// <summary>The borrower brings cash, the agent asks for a code, and the borrower reads it out.</summary>
    /// <param name="loan">Which.</param>
    /// <param name="amount">By default what is due.</param>
    public async Task RepayAsync(Borrowed loan, Money? amount = null)
    {
        var cash = amount ?? (await FindAsync(loan)).AmountDue!.Value;
        var request = new RequestPaymentCode(loan.Key, cash, IsUnusual: amount is not null);
        var payment = await stage.DoAsync(stage.Agent, request);
        await stage.DoAsync(stage.Agent, new ConfirmRepayment(payment.Key, (await CodeAsync(loan)).Code));
    }

    /// <summary>Hands out the cash-back of a borrower who has paid everything on time.</summary>
    /// <returns>False when none is due.</returns>
    public async Task<bool> GiveCashBackAsync(Borrowed loan)
    {
        if ((await FindAsync(loan)).CashBackDue is not { IsPositive: true } due)
            return false;
        var payment = await stage.DoAsync(stage.Admin, new AddReturn(loan.Key, PaymentDirection.CashBack, due));
        await stage.DoAsync(stage.Agent, new ConfirmReturn(payment.Key, (await CodeAsync(loan)).Code));
        return true;
    }

    /// <summary>The office enters the cash that it drew from the bank for its latest payouts.</summary>
    public async Task DrawCashAsync()
    {
        // The loans are paid out already, so the free capital may be less than this.
        var cheque = $"CHEQUE {stage.NextSlip()}";
        await stage.DoAsync(stage.Admin, new WithdrawCash(stage.Undrawn, cheque, IsUnusual: true));
        stage.Undrawn = Shillings.Of(0);
    }

    /// <summary>The agent brings all their cash to the bank.</summary>
    public async Task BankCashAsync()
    {
        var floats = await stage.AskAsync(stage.Agent, new ListCashFloats());
        if (floats.Edges is [{ Node.Held: { IsPositive: true } held }])
            await stage.DoAsync(stage.Agent, new DepositCash(held, $"SLIP {stage.NextSlip()}"));
    }

    public async Task<bool> IsRepaidAsync(Borrowed loan) => (await FindAsync(loan)).Status == LoanStatus.Repaid;

    private async Task<Borrowed> ApplyAsync(
        Caller borrower, Money amount, int duration, string request, ImmutableArray<Presentation> shown)
    {
        var loan = await stage.DoAsync(borrower, new ApplyForLoan(new LoanForm
        {
            ProjectKey = project,
            Amount = amount,
            Duration = duration,
            RequestId = new RequestId(request),
            Presentations = shown,
        }));
        return new Borrowed(loan.Key, borrower);
    }

    private async Task<LoanView> FindAsync(Borrowed loan) =>
        (await stage.AskAsync(stage.Admin, new GetLoan(loan.Key)))!;

    private async Task<WaitingCode> CodeAsync(Borrowed loan) =>
        (await stage.AskAsync(loan.Borrower, new ListMyCodes())).Single();
}
