using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// What two admins can put right on a loan. Each is checked when it is proposed, and again when confirmed.
/// </summary>
internal static class Correcting
{
    public static Refusal? Fault(Loan loan, LoanCorrection correction, DateOnly on) => correction switch
    {
        { Kind: CorrectionKind.UndoWriteOff } =>
            loan.Status == LoanStatus.WrittenOff ? null : loan.IllegalIn("have a write-off undone"),
        { Kind: CorrectionKind.TakeBackImport } => ImportFault(loan),
        { Kind: CorrectionKind.Waive, Charge: { } charge, Amount: { } amount } =>
            WaiverFault(loan, charge, amount, correction.ValueDate ?? on, on),
        { Kind: CorrectionKind.UndoWaiver } => loan.Account?.Waivers.Any(one => one.Number == correction.Waiver) == true
            ? null
            : new(Codes.NotFound, "This loan has no such waiver, or it was already undone.") { Field = "waiver" },
        { Kind: CorrectionKind.Pause, FromOn: { } fromOn, UntilOn: { } untilOn } => PauseFault(loan, fromOn, untilOn),
        { Kind: CorrectionKind.UndoPause, FromOn: { } fromOn, UntilOn: { } untilOn } =>
            Undoing.PauseFault(loan, new(fromOn, untilOn)),
        { Kind: CorrectionKind.UndoPlan } => Undoing.PlanFault(loan, on),
        { Kind: CorrectionKind.ChargeBounceFee, Payment: { } payment } => BounceFees.Fault(loan, payment, on),
        { Kind: CorrectionKind.AddPaperGuarantors } => PaperGuarantors.ProposalFault(loan),
        { Kind: CorrectionKind.AddGuarantor, Guarantee: { } number } => Joining.ProposalFault(loan, number),
        { Kind: CorrectionKind.AddCollateral, Item: { } item } =>
            Collateral.ProposalFault(loan, item, correction.Collateral),
        { Kind: CorrectionKind.ReleaseCollateral, Collateral: { } item } =>
            Collateral.ReleaseFault(loan, item, correction.Payment),
        { Kind: CorrectionKind.DemandGuarantees } => Demanding.Fault(loan, on),
        { Kind: CorrectionKind.ReleaseGuarantor, Guarantee: { } number, Amount: { } lost } =>
            Demanding.WriteOffFault(loan, number, lost),
        { Kind: CorrectionKind.ReleaseGuarantor, Guarantee: { } number } => Demanding.ReleaseFault(loan, [number]),
        _ => Refuse(Codes.Validation, "A waiver needs a charge and an amount, and a pause needs its two days."),
    };

    /// <summary>Only for a correction without a <see cref="Fault"/>.</summary>
    public static ILoanEvent[] Events(Loan loan, LoanProposal proposal, DateOnly on, EventMeta meta)
    {
        var (account, correction) = (loan.Account!, proposal.Correction!);
        switch (correction.Kind)
        {
            case CorrectionKind.UndoWriteOff:
                return UndoWriteOff(loan, proposal.By, proposal.Reason, on, meta);
            case CorrectionKind.TakeBackImport:
                return [new ImportTakenBack(meta, loan.Key, proposal.By, on, proposal.Reason)];
            case CorrectionKind.Waive:
                return Waive(loan, proposal, correction.ValueDate ?? on, meta);
            case CorrectionKind.UndoWaiver:
                return UndoWaiver(loan, proposal, account.Waivers.First(one => one.Number == correction.Waiver), meta);
            case CorrectionKind.UndoPlan:
                return Undoing.Plan(loan, proposal, on, meta);
            case CorrectionKind.UndoPause:
                return Undoing.Pause(loan, proposal, new(correction.FromOn!.Value, correction.UntilOn!.Value), meta);
            case CorrectionKind.ChargeBounceFee:
                return [BounceFees.Charge(loan, correction.Payment!.Value, proposal.By, proposal.Reason, on, meta)];
            case CorrectionKind.AddPaperGuarantors:
                return PaperGuarantors.Begun(loan, meta);
            case CorrectionKind.AddGuarantor:
                return [new GuaranteeEvents.GuarantorAskedAgain(meta, loan.Key, correction.Guarantee!.Value, null)];
            case CorrectionKind.AddCollateral:
                return [.. Collateral.Confirmed(loan, proposal, meta)];
            case CorrectionKind.ReleaseCollateral:
                return
                [
                    new CollateralEvents.CollateralReleased(
                        meta, loan.Key, correction.Collateral!.Value, proposal.By, proposal.Reason, correction.Payment),
                ];
            case CorrectionKind.DemandGuarantees:
                return Demanding.Events(loan, proposal, on, meta);
            case CorrectionKind.ReleaseGuarantor:
                return [.. Demanding.Released(loan, proposal, on, meta)];
            case CorrectionKind.Pause:
                return Pause(loan, new(correction.FromOn!.Value, correction.UntilOn!.Value), proposal.Reason, meta);
            default:
                throw new UnreachableException(correction.Kind.ToString());
        }
    }

    public static Decision<ILoanEvent> Decide(Loan loan, LoanCommands.PauseLateness command, EventMeta meta)
    {
        var days = new DelinquencyPause(command.FromOn, command.UntilOn);
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted) || loan.Account!.Pauses.Contains(days))
            return AlreadyDone<ILoanEvent>();
        return PauseFault(loan, days.FromOn, days.UntilOn) is { } fault
            ? fault
            : Accept(Pause(loan, days, command.Reason, meta));
    }

    /// <summary>The loan has its earlier status again, and then becomes what its payments have made of it.</summary>
    public static ILoanEvent[] UndoWriteOff(Loan loan, ActorId by, string? reason, DateOnly on, EventMeta meta)
    {
        var after = loan.Account!.Resumed().AdvanceTo(on);
        var undone = new WriteOffUndone(meta, loan.Key, by, on, reason, after.Outstanding) { KeepsRecoveries = true };
        var paidOn = after.Facts.OfType<AccountFact.Repaid>().Select(one => one.On).DefaultIfEmpty(on).Max();
        return [undone, .. Repaying.Consequences(loan.Apply(undone), after, paidOn, meta)];
    }

    private static ILoanEvent[] Pause(Loan loan, DelinquencyPause days, string reason, EventMeta meta)
    {
        var paused = loan.Account!.Pause(days);
        return
        [
            new DelinquencyPaused(
                meta, loan.Key, days.FromOn, days.UntilOn, reason, Repaying.Reallocated(loan.Account, paused)),
            .. Repaying.Consequences(loan, paused, paused.AsOf, meta),
        ];
    }

    private static ILoanEvent[] Waive(Loan loan, LoanProposal proposal, DateOnly on, EventMeta meta)
    {
        var (charge, amount) = (proposal.Correction!.Charge!.Value, proposal.Correction.Amount!.Value);
        var fact = new AccountFact.Waived(on, charge, amount, proposal.Number);
        // Interest that only the write-off has made due is waived after it.
        var isInDayOrder = DayOrder.PlaceOf(loan.Account!, fact) is not null
            && amount <= Waiver.Most(loan.Account!, charge, on, isInDayOrder: true);
        var after = loan.Account!.Add(fact with { IsInDayOrder = isInDayOrder });
        var waived =
            new ChargeWaived(meta, loan.Key, proposal.By, on, charge, amount, proposal.Reason, after.Outstanding);
        waived = waived with { Number = proposal.Number, IsInDayOrder = isInDayOrder };
        return [waived, .. Consequences(loan, after, on, meta)];
    }

    private static ILoanEvent[] UndoWaiver(Loan loan, LoanProposal proposal, LoanWaiver waiver, EventMeta meta)
    {
        var after = loan.Account!.UndoWaiver(waiver.Number);
        var undone = new WaiverUndone(
            meta, loan.Key, proposal.By, waiver.On, waiver.Number, waiver.Applied, proposal.Reason, after.Outstanding);
        return [undone, .. Consequences(loan, after, after.AsOf, meta)];
    }

    public static IEnumerable<ILoanEvent> Consequences(Loan loan, LoanAccount after, DateOnly on, EventMeta meta) =>
        loan.Status == LoanStatus.Repaid && !after.IsRepaid
            ? Curing.Reopen(loan, after, meta)
            : Repaying.Consequences(loan, after, on, meta);

    private static Refusal? ImportFault(Loan loan)
    {
        if (loan.Account is not { } account)
            return loan.IllegalIn("have its import reversed");
        if (!account.IsImported)
            return Refuse(Codes.IllegalState, "This loan was not imported, so there is no import to reverse.");
        if (loan.PayoutUnderWay is { } payment)
            return HandingOver.IsUnderWay(payment);
        return account.Allocations.IsEmpty && loan.Returns.Values.All(one => one.IsReversed)
            ? null
            : Refuse(Codes.IllegalState, "Payments are booked on this loan. Reverse them as entered wrongly, and "
                + "enter them again on the corrected loan.");
    }

    private static Refusal? WaiverFault(Loan loan, WaivedCharge charge, Money amount, DateOnly on, DateOnly today)
    {
        // A waiver that was forgotten or mistyped can still be entered for a day up to that of the payoff.
        if (loan.Status == LoanStatus.Repaid && !loan.Account!.Instalments.Any(one => one.SettledOn >= on))
            return Refuse(Codes.IllegalState,
                $"This loan is repaid, so a waiver must count from the day of its last payment or earlier.");
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted or LoanStatus.WrittenOff
            or LoanStatus.Repaid))
            return loan.IllegalIn("have charges waived");
        var account = charge == WaivedCharge.Principal ? loan.Account!.Recounted() : loan.Account!;
        if (on > today)
            return ValueDate.ToCome(on, today);
        if (on < account.BeganOn)
            return Repaying.TooEarly(on, account.BeganOn, account.IsImported);
        var most = Money.Max(
            Waiver.Most(account, charge, on, isInDayOrder: false),
            Waiver.Most(account, charge, on, isInDayOrder: true));
        if (amount.Currency == most.Currency && amount.IsPositive && amount <= most)
            return null;
        var message = $"{amount} cannot be waived. Give an amount above zero, up to {most}.";
        return Refuse(Codes.Validation, message) with { Field = "amount" };
    }

    private static Refusal? PauseFault(Loan loan, DateOnly fromOn, DateOnly untilOn)
    {
        if (loan.Status is not (LoanStatus.Disbursed or LoanStatus.Defaulted))
            return loan.IllegalIn("be paused");
        if (untilOn <= fromOn)
            return Refuse(Codes.Validation, $"{ValueDate.Text(untilOn)} is not after the beginning of the "
                + $"pause. Give {ValueDate.Text(fromOn.AddDays(1))} or a later day.") with
            { Field = "untilOn" };
        if (untilOn.DayNumber - fromOn.DayNumber > PauseDaysMax)
            return Refuse(Codes.Validation, $"A pause can last at most {PauseDaysMax} days. "
                + $"Give {ValueDate.Text(fromOn.AddDays(PauseDaysMax))} or an earlier day.") with
            { Field = "untilOn" };
        return loan.Account!.Pauses.Count < PausesMax
            ? null
            : Refuse(Codes.LimitExceeded, $"This loan has had {PausesMax} pauses, and more are not possible. "
                + $"Reschedule it instead (rescheduleLoan).");
    }

    private const int PausesMax = 100;
    private const int PauseDaysMax = 366;
}
