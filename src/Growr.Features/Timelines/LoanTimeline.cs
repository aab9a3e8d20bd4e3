using Growr.Actors.Lending;
using Growr.Actors.Payments;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Features.Timelines.TimelineKind;

namespace Growr.Features.Timelines;

/// <summary>
/// Turns the events of one loan and its payments into entries. The node finishes what people begin, so who did
/// something is mostly found in an earlier event, or in one of the payment.
/// </summary>
internal sealed class LoanTimeline(IReadOnlyList<StoredEvent> events, Func<DateTimeOffset, DateOnly> dayOf)
{
    // The timeline reads events, because adding proposals and approvers to the books would change their bytes.

    private readonly ILookup<PaymentKey, IPaymentEvent> _payments =
        events.Select(one => one.Event).OfType<IPaymentEvent>().ToLookup(one => one.PaymentKey);

    private ActorId? _applicant, _approver;
    private Money? _loss;

    public static PaymentKey? PaymentOf(IDomainEvent happened) => happened switch
    {
        LoanDisbursed e => e.PaymentKey,
        RepaymentRegistered e => e.PaymentKey,
        RecoveryReceived e => e.PaymentKey,
        MoneyReturned e => e.PaymentKey,
        _ => null,
    };

    /// <summary>Oldest first. Late charges of days that follow each other are one entry.</summary>
    public List<TimelineEntry> Entries()
    {
        var entries = new List<TimelineEntry>();
        var loan = Loan.Empty(events[0].Entity);
        foreach (var stored in events)
        {
            if (stored.Event is not ILoanEvent happened)
                continue;
            var after = loan.Apply(happened);
            Add(ChargesOf(happened, stored.Offset, loan, after));
            Add(EntryOf(happened, stored.Offset, after));
            Remember(happened, after);
            loan = after;
        }
        // Payments that are entered later for the day of a write-off, or an earlier day, lower it.
        if (loan.Status == LoanStatus.WrittenOff && entries.FindLastIndex(one => one.Kind == WrittenOff) is var at)
            entries[at] = entries[at] with { Amount = entries[at].Amount + LossOf(loan) - _loss };
        return entries;

        void Add(TimelineEntry? entry)
        {
            if (entry?.Kind == LateCharges && entries is [.., { Kind: LateCharges } last]
                && last.On.AddDays(1) == entry.On)
                entries[^1] = entry with { Amount = last.Amount + entry.Amount, FromOn = last.FromOn ?? last.On };
            else if (entry is not null)
                entries.Add(entry);
        }
    }

    /// <summary>How an event has changed the loan's charges, beyond what its own entry says.</summary>
    private static TimelineEntry? ChargesOf(ILoanEvent happened, long offset, Loan before, Loan after)
    {
        var change = happened switch
        {
            LoanAged or LoanRecounted or RestWaived => null,
            BounceFeeCharged fee => after.Charged - before.Charged - fee.Amount,
            BounceFeeRemoved fee => after.Charged - before.Charged + fee.Amount,
            _ => after.Charged - before.Charged,
        };
        if (change is not { IsZero: false } amount)
            return null;
        return new(amount.IsPositive ? LateCharges : ChargesRemoved, after.Account!.AsOf, happened.Meta.At)
        {
            Key = $"{long.MaxValue - offset}/charges",
            LoanKey = happened.LoanKey,
            Amount = amount.IsPositive ? amount : -amount,
        };
    }

    private static Money? LossOf(Loan loan) => LoanViews.Of(loan).WrittenOffPrincipal;

    private void Remember(ILoanEvent happened, Loan after)
    {
        if (happened is ApplicationReceived)
            _applicant = happened.Meta.By;
        else if (happened is ApprovalBegun)
            _approver = happened.Meta.By;
        else if (happened is LoanWrittenOff)
            _loss = LossOf(after);
    }

    private TimelineEntry? EntryOf(ILoanEvent happened, long offset, Loan after)
    {
        var meta = happened.Meta;
        return happened switch
        {
            LoanImported e => Of(Imported, e.Opening.On, e.Opening.Total),
            ImportTakenBack e => Of(ImportUndone, e.On, null, e.Reason, e.ProposedBy),
            LoanApplied e => Of(Applied, e.On, e.Amount) with { First = _applicant },
            OfferChanged e => Of(OfferMade, e.On, e.Amount),
            VoteCast e => Of(e.IsFor ? VotedFor : VotedAgainst, e.On, e.Offer.Amount, e.Reason),
            LoanApproved e => Of(Approved, e.On) with { First = _approver },
            LoanSigned or PlanSigned => Of(Signed),
            AgreementRenewed e => Of(Renewed, e.PlannedOn),
            LoanCancelled { Cause: CancelCause.Expired } => Of(Expired),
            LoanCancelled e => Of(e.Cause == CancelCause.Declined ? Declined : Cancelled, reason: e.Reason),
            LoanDisbursed e => Paid(Of(PaidOut, e.On), e.PaymentKey),
            RepaymentRegistered { Guarantee: not null } e => Paid(Of(GuarantorPaid, e.On), e.PaymentKey),
            RecoveryReceived { Guarantee: not null } e => Paid(Of(GuarantorPaid, e.On), e.PaymentKey),
            MoneyReturned { Guarantee: not null } e => Paid(Of(GuarantorRefunded, e.On), e.PaymentKey),
            GuaranteeEvents.GuaranteeSigned e => Of(
                meta.By == Guaranteeing.Guarantor ? GuarantorSigned : GuarantorPledged,
                amount: GuaranteeOf(e).Figures.Amount),
            GuaranteeEvents.GuaranteeEnded { Status: GuaranteeStatus.Withdrawn } e
                when GuaranteeOf(e).ContractHash is not null => Of(GuaranteeWithdrawn),
            GuaranteeEvents.GuaranteeDemanded e => Of(GuarantorAsked, e.On, e.Amount, e.Reason, e.ProposedBy),
            GuaranteeEvents.GuaranteeEnded { Status: GuaranteeStatus.Released } => Of(GuarantorFreed),
            GuaranteeEvents.RefundWrittenOff e => Of(RefundWrittenOff, e.On, e.Amount, e.Reason, e.ProposedBy),
            CollateralEvents.CollateralAdded e => Of(CollateralTaken, null, e.Value),
            CollateralEvents.CollateralReleased e =>
                Of(e.Proceeds is null ? CollateralFreed : CollateralSold, null, null, e.Reason, e.ProposedBy),
            CollateralEvents.CollateralHandedBack => Of(CollateralReturned),
            RepaymentRegistered e => Paid(Of(Repayment, e.On), e.PaymentKey),
            RecoveryReceived e => Paid(Of(Recovery, e.On), e.PaymentKey),
            MoneyReturned { Direction: PaymentDirection.Refund } e => Paid(Of(Refund, e.On), e.PaymentKey),
            MoneyReturned { Direction: PaymentDirection.CashBack } e => Paid(Of(CashBack, e.On), e.PaymentKey),
            MoneyReturned e => Paid(Of(DepositReturn, e.On), e.PaymentKey),
            DisbursementReversed e => TakenBack(Of(Reversal, reason: e.Reason), e.PaymentKey),
            RepaymentReversed e => TakenBack(Of(Reversal, reason: e.Reason), e.PaymentKey),
            ReturnReversed e => TakenBack(Of(Reversal, reason: e.Reason), e.PaymentKey),
            LoanRepaid e => Of(Repaid, e.On) with { First = null },
            LoanAged { PenaltiesPosted.IsPositive: true } e => Of(LateCharges, e.On, e.PenaltiesPosted),
            RestWaived e => Of(Waived, e.On, e.Amount),
            ChargeWaived e => Of(Waived, e.On, e.Amount, e.Reason, e.ProposedBy),
            WaiverUndone e => Of(OwedAgain, null, e.Amount, e.Reason, e.ProposedBy),
            BounceFeeCharged e => Of(FeeCharged, e.On, e.Amount, e.Reason, e.ProposedBy),
            BounceFeeRemoved e => Of(FeeRemoved, null, e.Amount) with { First = null },
            LoanRecounted { Lowered.IsPositive: true } e => Of(Lowered, e.On, e.Lowered) with { First = null },
            LoanDefaulted e => Of(Defaulted, e.On),
            LoanCured e => Of(Cured, e.On) with { First = null },
            MeetingNoted e => Of(LaterMeeting) with { UntilOn = e.Meeting.On },
            DueDateMoved e => Of(DueMoved, e.On) with { UntilOn = e.NextOn },
            DelinquencyPaused e =>
                Of(Paused, reason: e.Reason) with { FromOn = e.FromOn, UntilOn = e.UntilOn.AddDays(-1) },
            ServiceProvided e => Of(Delivered, first: e.Agent) with { Text = $"{e.Quantity} × {e.Service}" },
            WriteOffProposed e => Of(Proposed, reason: e.Reason),
            RescheduleProposed e => Of(Proposed, reason: e.Reason),
            CorrectionProposed { Correction.Kind: CorrectionKind.ReleaseGuarantor } e => Of(Proposed, reason: e.Reason),
            CorrectionProposed e => Of(Proposed, null, e.Correction.Amount, e.Reason),
            ProposalRejected => Of(NotConfirmed),
            PlanOffered => Of(Offered),
            PlanOfferEnded => Of(OfferEnded),
            LoanRescheduled e => Of(Rescheduled, e.On, null, e.Reason, e.ProposedBy) with { UntilOn = e.EndsOn },
            PlanUndone e => Of(ScheduleRestored, null, null, e.Reason, e.ProposedBy),
            PauseUndone e => Of(Unpaused, null, null, e.Reason, e.ProposedBy) with
            {
                FromOn = e.FromOn,
                UntilOn = e.UntilOn.AddDays(-1),
            },
            LoanWrittenOff e => Of(WrittenOff, e.On, e.Principal, e.Reason, e.ProposedBy),
            WriteOffUndone e => Of(Reinstated, e.On, null, e.Reason, e.ProposedBy),
            _ => null,
        };

        GuaranteeView GuaranteeOf(IGuaranteeEvent about) => GuaranteeViews.Of(after, null).Guarantees[about.Number - 1];

        TimelineEntry Of(
            TimelineKind kind, DateOnly? on = null, Money? amount = null, string? reason = null,
            ActorId? first = null) => new(kind, on ?? dayOf(meta.At), meta.At)
            {
                Key = $"{long.MaxValue - offset}",
                LoanKey = happened.LoanKey,
                Amount = amount,
                SealedReason = reason,
                Guarantee = (happened as IGuaranteeEvent)?.Number,
                First = first ?? meta.By,
                Second = first is null ? null : meta.By,
                IsForAdmins = kind is Proposed or NotConfirmed or OfferMade or VotedFor or VotedAgainst,
            };
    }

    private TimelineEntry Paid(TimelineEntry entry, PaymentKey key)
    {
        var facts = Last<PaymentEvents.PaymentAdded>(key)?.Facts;
        return entry with
        {
            PaymentKey = key,
            Amount = facts?.Amount,
            Guarantee = facts?.Guarantee,
            Settled = facts?.Settles?.Amount,
            IsKeptBack = Last<PaymentEvents.ConfirmationBegun>(key)?.Method == ConfirmationMethod.TopUp,
            Rail = facts?.Rail,
            First = facts?.By,
            Second = Last<PaymentEvents.HandedToRail>(key)?.Meta.By
                ?? Last<PaymentEvents.ConfirmationBegun>(key)?.ConfirmedBy,
        };
    }

    private TimelineEntry TakenBack(TimelineEntry entry, PaymentKey key)
    {
        var begun = Last<PaymentEvents.ReversalBegun>(key);
        return Paid(entry, key) with { First = begun?.ApprovedBy, Second = begun?.Meta.By };
    }

    private T? Last<T>(PaymentKey key) where T : class => _payments[key].OfType<T>().LastOrDefault();
}
