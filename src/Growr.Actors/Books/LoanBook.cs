using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Books;

/// <summary>Every loan as it stands, what happened to it, and the log of declined applications.</summary>
public sealed class LoanBook : IBook
{
    private readonly StatusIndex _index = new();

    public IEnumerable<BookRow> Project(JournalEntry entry)
    {
        if (entry.Event is not ILoanEvent { LoanKey: var key } @event) return [];
        if (@event is LoanEvents.ApplicationDeclined declined) return [Declined(key, declined, entry)];
        return ChangesRecord(@event) && View(entry) is { } loan
            ? [LoanRows.Record(WithTruePrincipal(loan, (Loan)entry.State)), .. Happened(@event, entry), .. Index(loan)]
            : [];
    }

    public void Replay(JournalEntry entry)
    {
        if (entry.Event is ILoanEvent @event and not LoanEvents.ApplicationDeclined
            && ChangesRecord(@event) && View(entry) is { } loan)
            Index(loan);
    }

    // Rows of earlier loans were signed with the interest that is still to be capitalised, and must keep their bytes.
    private static LoanView WithTruePrincipal(LoanView view, Loan loan) =>
        loan.Account is { } account && !EarlierContracts.Include(account.Contract)
            ? view with { OutstandingPrincipal = account.PrincipalOn(account.AsOf) }
            : view;

    private List<BookRow> Index(LoanView loan) =>
        [.. _index.Move(loan.Key.Value, Rows.Value(loan.Status), loan.ProjectKey.Value)];

    /// <summary>False for steps that may still come to nothing, and for what others have heard of the loan.</summary>
    internal static bool ChangesRecord(ILoanEvent @event) => @event is not (
        LoanEvents.NoticeTaken or LoanEvents.ApprovalBegun or LoanEvents.ApprovalFailed or LoanEvents.WriteOffProposed or
        LoanEvents.RescheduleProposed or LoanEvents.ProposalRejected or LoanEvents.ServiceRequested or LoanEvents.ServiceCodeRejected or
        LoanEvents.ServiceExpired or LoanEvents.ServiceLocked or LoanEvents.PayoutBegun or LoanEvents.PayoutEnded or
        IGuaranteeEvent and not GuaranteeEvents.ClaimEnded or ICollateralEvent or LoanEvents.BranchChanged or
        LoanEvents.CorrectionProposed or LoanEvents.PlanOffered or LoanEvents.PlanOfferEnded or LoanEvents.VoteCast);

    /// <summary>The record, or null while there is only an application.</summary>
    internal static LoanView? View(JournalEntry entry) =>
        (entry.View ??= ((Loan)entry.State).Answer(new LoanQueries.GetLoan(entry.EntityId))) as LoanView;

    private static BookRow Declined(LoanKey key, LoanEvents.ApplicationDeclined declined, JournalEntry entry)
    {
        var application = ((Loan)entry.State).Application!;
        return new BookRow(BookKeys.Declined(application.ProjectKey, key), new JsonObject
        {
            ["key"] = key.Value,
            ["projectKey"] = application.ProjectKey.Value,
            ["amount"] = Rows.Value(application.Amount),
            ["currency"] = application.Amount.Currency.Code,
            ["duration"] = application.Duration,
            ["code"] = declined.Refusal.Code,
            ["reasons"] = Rows.Value(declined.Refusal.Reasons),
            ["at"] = Rows.Value(declined.Meta.At),
            ["v"] = 1,
        });
    }

    private static BookRow[] Happened(ILoanEvent @event, JournalEntry entry) =>
        TypeOf(@event) is { } type ? [LoanRows.Happened(@event, entry.Seq, type)] : [];

    /// <summary>What the loan event book calls an event; null for steps of a process that say nothing about the loan.</summary>
    internal static string? TypeOf(ILoanEvent @event) => @event switch
    {
        LoanEvents.LoanImported => "IMPORTED",
        LoanEvents.ImportTakenBack => "IMPORT_TAKEN_BACK",
        LoanEvents.LoanApplied => "APPLIED",
        LoanEvents.LoanApproved => "APPROVED",
        LoanEvents.LoanSigned => "SIGNED",
        LoanEvents.AgreementRenewed => "AGREEMENT_RENEWED",
        LoanEvents.LoanCancelled => "CANCELLED",
        LoanEvents.LoanDisbursed => "DISBURSED",
        LoanEvents.ServiceProvided => "SERVICE_PROVIDED",
        LoanEvents.RepaymentRegistered => "REPAYMENT",
        LoanEvents.RecoveryReceived => "RECOVERY",
        LoanEvents.RepaymentReversed or LoanEvents.DisbursementReversed or LoanEvents.ReturnReversed => "REVERSAL",
        LoanEvents.MoneyReturned returned => Rows.Value(returned.Direction)!.GetValue<string>(),
        LoanEvents.LoanRepaid => "REPAID",
        LoanEvents.LoanAged { PenaltiesPosted.IsPositive: true } => "FEE",
        LoanEvents.RestWaived => "REST_WAIVED",
        LoanEvents.ChargeWaived => "WAIVED",
        LoanEvents.WaiverUndone => "WAIVER_UNDONE",
        LoanEvents.BounceFeeCharged => "BOUNCE_FEE",
        LoanEvents.BounceFeeRemoved => "BOUNCE_FEE_REMOVED",
        LoanEvents.LoanRecounted { Lowered.IsPositive: true } => "LOWERED",
        LoanEvents.LoanDefaulted => "DEFAULTED",
        LoanEvents.LoanCured => "CURED",
        LoanEvents.PlanSigned => "PLAN_SIGNED",
        LoanEvents.LoanRescheduled => "RESCHEDULED",
        LoanEvents.PlanUndone => "PLAN_UNDONE",
        LoanEvents.LoanWrittenOff => "WRITTEN_OFF",
        LoanEvents.WriteOffUndone => "WRITE_OFF_UNDONE",
        _ => null,
    };

    /// <summary>Whether a loan book has a loan with a status.</summary>
    public static bool Has(BookReader book, LoanKey key, LoanStatus status) =>
        StatusIndex.Has(book, key.Value, Rows.Value(status));
}
