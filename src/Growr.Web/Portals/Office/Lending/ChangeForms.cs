using Growr.Actors.Lending;
using Growr.Features.Core.Wording;
using Growr.Features.Guarantees;
using Growr.Features.Loans;

namespace Growr.Web.Portals.Office.Lending;

/// <summary>Takes the forms of a loan's page that move no money.</summary>
internal sealed class ChangeForms(Visit visit, LoanView loan, SentForm form)
{
    /// <summary>With the number of a guarantee, the name of the tick that releases it.</summary>
    public const string ReleaseTick = "releases.";

    /// <summary>The loan with the plan that was tried out; null after other forms.</summary>
    public LoanView? Tried { get; private set; }

    /// <returns>Null for a form of another kind.</returns>
    public Task? Take() => form.Kind switch
    {
        "approve" => ApproveAsync(new ApproveLoan(Key)),
        "offer" => ApproveAsync(new(Key, form.Amount("amount", loan.ContractAmount.Currency), form.Number("duration"))),
        "against" => DoAsync(new VoteAgainstLoan(Key, Reason, OfferVersion), T["Your vote is recorded."]),
        "decline" => DoAsync(new DeclineLoan(Key, Reason), T["The application is declined."]),
        "cancel" => ChangeAsync(new CancelLoan(Key, Reason)),
        "plan" => PlanAsync(),
        "writeOff" => ChangeAsync(
            new WriteOffLoan(Key, Reason, form["isEarly"] == "yes", form.OptionalDay("valueDate"))),
        "undoWriteOff" => ChangeAsync(new UndoWriteOff(Key, Reason)),
        "takeBackImport" => ChangeAsync(new TakeBackImport(Key, Reason)),
        "waive" => ChangeAsync(new WaiveCharges(
            Key, form.Choice<WaivedCharge>("charge"), form.Amount("amount", loan.ContractAmount.Currency), Reason,
            form.OptionalDay("valueDate"))),
        "undoWaiver" => ChangeAsync(new UndoWaiver(Key, form.Number("waiver"), Reason)),
        "bounceFee" => ChangeAsync(new ChargeBounceFee(Key, new(form.Id("payment")), Reason)),
        "pause" => ChangeAsync(new PauseDelinquency(Key, form.Day("fromOn"), form.Day("untilOn"), Reason)),
        "undoPause" => ChangeAsync(new UndoPause(Key, form.Day("fromOn"), form.Day("untilOn"), Reason)),
        "undoPlan" => ChangeAsync(new UndoPlan(Key, Reason)),
        "accept" => ChangeAsync(new ConfirmLoanChange(Key, form.Number("proposal"))),
        "reject" => DoAsync(new RejectLoanChange(Key, form.Number("proposal")), T["The loan stays as it is."]),
        "deliver" => DoAsync(
            new RequestServiceOtp(Key, form.Text("service"), form.Number("quantity")),
            T["Now ask the borrower for the code."]),
        "delivered" => DoAsync(
            new ConfirmService(Key, new(form.Key), form.Text("otp")), T["The delivery is confirmed."]),
        _ => null,
    };

    private Words T => visit.Words;

    private LoanKey Key => loan.Key;

    private string Reason => form.Text("reason");

    private int? OfferVersion => form.Has("offerVersion") ? form.Number("offerVersion") : null;

    private async Task DoAsync(Command<LoanView> command, string said)
    {
        await visit.DoAsync(command);
        visit.Done(said: said);
    }

    private async Task ApproveAsync(ApproveLoan approve)
    {
        var after = await visit.DoAsync(approve with { Reason = form.Optional("reason"), OfferVersion = OfferVersion });
        if (after.Status != LoanStatus.Draft)
            visit.Done(said: T["The loan is approved. The borrower can sign it now."]);
        else if (form.Kind == "offer" && after.Security is not null
            && await visit.AskAsync(new GetLoanSecurity(Key)) is { Shortfall: { } shortfall } security)
            visit.Done(said: security.Guarantees.Any(given => given.MustSignAgain())
                ? T["The offer is changed. The guarantors must sign again before it can be approved."]
                : $"{T["The offer is changed."]} {T.Say(shortfall.ToPhrase())}");
        else
            visit.Done(said: T["Your vote is recorded."]);
    }

    private async Task ChangeAsync(Command<LoanView> change) => visit.Done(said: await visit.DoAsync(change) switch
    {
        { Proposal: not null } or { MisenteredPayout: not null } => visit.Proposed,
        { PlanOffer.AwaitsGuarantors: true } => T["The new schedule now waits for the guarantors, then the borrower."],
        { PlanOffer: not null } => T["The new schedule now waits for the borrower's signature."],
        { Status: LoanStatus.Cancelled } => T["The loan is cancelled."],
        var changed => T["The change is made. The borrower owes {0} in all.", changed.OutstandingAmount],
    });

    private async Task PlanAsync()
    {
        var (terms, duration) = (loan.PlanTerms ?? loan.Terms, form.Number("duration"));
        DateOnly? firstOn = form.Optional("firstDueOn") is null ? null : form.Day("firstDueOn");
        if (form.Optional("interestRate") is not null)
            terms = terms with { InterestRate = form.Percent("interestRate") };
        if (form.IsTryOut)
            Tried = await visit.AskAsync(new PreviewReschedule(Key, duration, terms, firstOn) { IsTryOut = true })
                ?? throw RefusedError.Invalid("duration", T["The loan cannot have this schedule."]);
        else
            await ChangeAsync(new RescheduleLoan(Key, terms, duration, Reason, firstOn, Releases:
                [.. Enumerable.Range(1, Guaranteeing.NamedMax).Where(number => form[ReleaseTick + number] == "yes")]));
    }
}
