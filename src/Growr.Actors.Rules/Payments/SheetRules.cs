using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Payments.SheetCommands;
using static Growr.Actors.Payments.SheetEvents;

namespace Growr.Actors.Payments;

/// <summary>What people can do with a collection sheet.</summary>
public static class SheetRules
{
    /// <summary>A sheet is expected within this many days after its own.</summary>
    public const int DaysToSend = 7;

    public static Refusal Unknown => new(Codes.NotFound, "No such sheet.");

    internal static Refusal DoubleOf(SheetLine line) => line.Loan.Guarantee is null
        ? new(Codes.Duplicate, "The same amount was already entered in cash for this loan and day.")
        : new Refusal(Codes.Duplicate, "This may be posted already, or is more than the guarantor owes.");

    private static Refusal Changed => new(Codes.Conflict, "This sheet was changed since you read it. Read it again.");

    public static bool IsLate(DateOnly on, DateOnly today) => today > on.AddDays(DaysToSend);

    internal static Decision<ISheetEvent> Decide(SheetView? sheet, ISheetCommand command, EventMeta meta) =>
        command switch
        {
            OpenSheet open when sheet is { CanReopen: true } =>
                Accept<ISheetEvent>(new SheetReopened(meta, open.Facts)),
            OpenSheet open =>
                sheet is null ? Accept<ISheetEvent>(new SheetOpened(meta, open.Facts)) : AlreadyDone<ISheetEvent>(),
            _ when sheet is null => Unknown,
            ReassignSheet reassign => Reassign(sheet, reassign, meta),
            SubmitSheet submit => FaultOf(sheet, submit) ?? Submit(sheet, submit, meta),
            _ when sheet.Status == SheetStatus.Booking =>
                new Refusal(Codes.IllegalState, "This sheet is being booked. Try again in a moment.")
                {
                    Retryable = true,
                },
            CorrectSheet correct => Correct(sheet, correct, meta),
            ApproveSheet approve => Approve(sheet, approve, meta),
            CancelSheet { MovedTo: { } day } => sheet.Status == SheetStatus.Open
                ? Accept<ISheetEvent>(new SheetCancelled(meta, Reason: "") { MovedTo = day })
                : Refuse(Codes.IllegalState, "Only the meeting of an open sheet can be moved."),
            CancelSheet cancel => Cancel(sheet, cancel, meta),
            _ => throw new UnreachableException(command.GetType().Name),
        };

    private static Decision<ISheetEvent> Submit(SheetView sheet, SubmitSheet submit, EventMeta meta)
    {
        ImmutableArray<SheetAmount> paid = [.. submit.Lines.Where(one => one.Amount.IsPositive)];
        if (sheet.Status == SheetStatus.Open)
            return submit.Checks.Today < sheet.On
                ? Refuse(Codes.IllegalState, $"This sheet is for {ValueDate.Text(sheet.On)}. Send it on that day or "
                    + $"later.")
                : Submitted(sheet, new(meta, paid, [.. HoldsOf(sheet, submit)], submit.Checks.Doubles));
        if (IsSame(line => line.Paid) || (sheet.SentBy is not null && IsSame(line => line.Sent)))
            return AlreadyDone<ISheetEvent>();
        if (sheet.Status == SheetStatus.Cancelled)
            return Refuse(Codes.IllegalState, "This sheet was cancelled. Bring the paper to the office.");
        var conflict = Refuse(Codes.Conflict, "This sheet has already come with other amounts. An admin will compare "
            + "the two.");
        return sheet.Conflicts.Length == ConflictsMax || sheet.Conflicts.Any(one => Equal(one.Lines))
            ? conflict
            : Accept<ISheetEvent>(new SheetContested(meta, paid, conflict));

        bool IsSame(Func<SheetLine, Money> amount) => Equal(
            from line in sheet.Lines where amount(line).IsPositive select line.With(amount(line)));

        bool Equal(IEnumerable<SheetAmount> other) => paid.ToHashSet().SetEquals(other);
    }

    // Whichever of its two agents sends a sheet has taken the cash.
    private static Decision<ISheetEvent> Submitted(SheetView sheet, SheetSubmitted sent) =>
        sent.Meta.By == sheet.FormerAgentId
            ? Accept<ISheetEvent>(new SheetReassigned(sent.Meta, sent.Meta.By, sheet.AgentId), sent)
            : Accept<ISheetEvent>(sent);

    private static Decision<ISheetEvent> Reassign(SheetView sheet, ReassignSheet reassign, EventMeta meta) =>
        sheet.IsBlank && sheet.AgentId != reassign.AgentId && !(sheet.IsAgentNamed && reassign.By == ActorId.System)
            ? Accept<ISheetEvent>(
                new SheetReassigned(meta, reassign.AgentId, sheet.On <= reassign.Today ? sheet.AgentId : null))
            : AlreadyDone<ISheetEvent>();

    private static IEnumerable<SheetHold> HoldsOf(SheetView sheet, SubmitSheet submit)
    {
        if (IsLate(sheet.On, submit.Checks.Today))
            yield return SheetHold.CameLate;
        if (submit.Lines.Join(submit.Checks.Payoffs, one => one.Key(), one => one.Key(), IsTooMuch).Contains(true)
            || sheet.Lines.Any(line => line.Loan.Guarantee is null && IsPaidTwice(line, submit)))
            yield return SheetHold.AbovePayoff;
        if (submit.Total - sheet.Sum(line => line.Loan.Due) > submit.Checks.CashMax)
            yield return SheetHold.AboveLimit;
    }

    // A guarantor gets back what is too much only after the whole loan.
    private static bool IsTooMuch(SheetAmount paid, SheetAmount owed) =>
        paid.Guarantee is null ? PaymentProcess.IsTooMuch(paid.Amount, owed.Amount) : paid.Amount > owed.Amount;

    /// <summary>Whether guarantors pay what the borrower pays at the same meeting.</summary>
    private static bool IsPaidTwice(SheetLine borrowers, SubmitSheet submit)
    {
        var paid = submit.Lines.Where(one => one.LoanKey == borrowers.LoanKey && one.Amount.IsPositive).ToList();
        return paid.Count > 1 && paid.Exists(one => one.Guarantee is null)
            && paid.Sum(one => one.Amount.MinorUnits) > borrowers.Loan.Due.MinorUnits;
    }

    private static Decision<ISheetEvent> Correct(SheetView sheet, CorrectSheet correct, EventMeta meta)
    {
        if (sheet.Status == SheetStatus.Open)
            return Refuse(Codes.IllegalState, "This sheet has not come yet. Enter its amounts, or cancel it first.");
        if (FaultOf(sheet, new(correct.LoanKey, correct.Amount), "loanKey", "amount") is { } fault)
            return fault;
        return sheet.Lines.Any(line => line.Key == correct.LoanKey && line.Paid == correct.Amount)
            ? Invalid("amount", $"This line has {correct.Amount} already. Give what the borrower has really paid.")
            : Accept<ISheetEvent>(new SheetCorrected(meta, correct.LoanKey, correct.Amount, correct.Reason));
    }

    private static Decision<ISheetEvent> Approve(SheetView sheet, ApproveSheet approve, EventMeta meta)
    {
        if (!sheet.NeedsAdmin)
            return Refuse(Codes.IllegalState, "Nothing of this sheet waits for approval.");
        if (approve.Version != sheet.Version)
            return Changed;
        // Problems get an approval of their own, so that nobody books a double together with something else.
        return Accept<ISheetEvent>(sheet.Status == SheetStatus.Waiting || sheet.HasConflict
            ? new SheetApproved(meta, approve.Admins, approve.Doubles, Retried: [])
            : new SheetApproved(meta, approve.Admins, Doubles: [],
                [.. sheet.Lines.Where(line => line.Problem is not null).Select(line => line.Key)]));
    }

    private static Decision<ISheetEvent> Cancel(SheetView sheet, CancelSheet cancel, EventMeta meta)
    {
        if (sheet.Status == SheetStatus.Cancelled)
            return AlreadyDone<ISheetEvent>();
        if (sheet.Lines.Any(line => line.PaymentKey is not null))
            return Refuse(Codes.IllegalState, "Lines of this sheet are booked. Correct them instead.");
        if (sheet.Unbooked().IsZero || cancel.ApprovedVersion == sheet.Version)
            return Accept<ISheetEvent>(new SheetCancelled(meta, cancel.Reason));
        return cancel.ApprovedVersion is null
            ? Accept<ISheetEvent>(new CancellationProposed(meta, cancel.Reason))
            : Changed;
    }

    private static Decision<ISheetEvent>? FaultOf(SheetView sheet, SubmitSheet submit)
    {
        var (named, sum) = (new HashSet<LoanKey>(), Money.Zero(sheet.Currency));
        foreach (var line in submit.Lines)
        {
            if (FaultOf(sheet, line, "lines", "lines") is { } fault)
                return fault;
            if (!sheet.Lines.Any(known => known.With(line.Amount) == line))
                return Invalid("lines", "This loan is not on the sheet.");
            if (!named.Add(line.Key()))
                return Invalid("lines", "A loan is named twice. Give one amount for it.");
            sum += line.Amount;
        }
        if (submit.Total != sum)
            return Invalid("total", $"The lines add up to {sum}, but the cash is {submit.Total}. Count it again, and "
                + $"check each line.");
        return null;
    }

    private static Refusal? FaultOf(SheetView sheet, SheetAmount paid, string loanField, string amountField) =>
        sheet.Lines.All(line => line.Key != paid.Key())
            ? Invalid(loanField, "This loan is not on the sheet.")
        : paid.Amount.IsNegative || paid.Amount.Currency != sheet.Currency
            ? Invalid(amountField, $"{paid.Amount} cannot be on this sheet. Give 0 or more in {sheet.Currency}.")
        : null;

    private static Refusal Invalid(string field, Phrase message) => new(Codes.Validation, message) { Field = field };

    private const int ConflictsMax = 10;
}
