using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>What each event makes of a loan. Money is computed again from the facts and must come out as the event says: a
/// change of the arithmetic that would move money of the past stops the loan instead.</summary>
internal static class LoanHistory
{
    public static Loan Apply(Loan loan, ILoanEvent @event)
    {
        var after = CapitalisedArrears.TellFunds(loan, CapitalisedArrears.TellTopUps(loan, After(loan, @event)));
        return Refinancing.TellTopUps(loan, TellOverdrawn(loan, TellMoved(loan, after)), @event);
    }

    /// <summary>The same without telling payments and funds what has moved.</summary>
    public static Loan After(Loan loan, ILoanEvent @event) => @event switch
    {
        ApplicationReceived e => Begin(loan with { Application = e.Application, ReceivedAt = e.Meta.At }, LoanStep.AskingProject, e.Meta),
        LoanImported e => Import(loan, e),
        ReservationGranted e => loan with
        {
            Contract = ContractOf(loan.Application!, e),
            CriteriaVersion = e.CriteriaVersion,
            Step = e.ApprovalMode == ApprovalMode.Auto ? LoanStep.AskingFunds : LoanStep.None, Steps = loan.Steps + 1,
        },
        ApplicationDeclined e when loan.Step == LoanStep.AskingFunds =>
            Settled(loan with { Declined = e.Refusal }).Tell(NoticeKind.ReleaseFunds).Tell(NoticeKind.ReleaseAmount),
        // Also when the project said no: a repeat of the question may still be on its way and find room.
        ApplicationDeclined e when Applying.WasAsked(loan, e) => Settled(loan with { Declined = e.Refusal }).Tell(NoticeKind.ReleaseAmount),
        ApplicationDeclined e => Settled(loan with { Declined = e.Refusal }),
        LoanApplied e => loan with { Status = LoanStatus.Draft, AgreementVersion = e.AgreementVersion },
        OfferChanged or VoteCast => Deciding.Apply(loan, @event),
        ApprovalBegun e => Begin(
            loan with { ApprovedOn = e.On, ApprovedBy = e.Meta.By, Doubts = e.Doubts }, LoanStep.AskingFunds, e.Meta),
        ApprovalFailed => Settled(loan with { ApprovedOn = null, ApprovedBy = null, Doubts = null }),
        LoanApproved e => Deciding.Approved(
            Settled(loan with { Status = LoanStatus.Approved, ApprovedOn = e.On, PlannedOn = e.PlannedOn })),
        LoanSigned e => loan with { Signature = new(e.ContractHash, e.Method, e.Meta.At) },
        AgreementRenewed e => loan with { PlannedOn = e.PlannedOn, Signature = null },
        // Funds that hold nothing are told, too, so that a question still on its way holds nothing later.
        LoanCancelled e => (Deciding.Ended(loan) with
        {
            Status = LoanStatus.Cancelled, IsDraftDeclined = e.Cause == CancelCause.Declined,
        }).Tell(NoticeKind.ReleaseFunds).Tell(NoticeKind.ReleaseAmount),
        PayoutBegun e => loan with { PayoutUnderWay = e.PaymentKey },
        PayoutEnded e => Without(loan, e.PaymentKey) with { VoidPayouts = loan.VoidPayouts.Add(e.PaymentKey) },
        LoanDisbursed e => Disburse(Without(loan, e.PaymentKey), e),
        DisbursementReversed e => (loan with
        {
            Status = LoanStatus.Approved, Account = null, Disbursement = null, Proposal = null, RescheduledCount = 0, DefaultedOn = null,
            VoidPayouts = loan.VoidPayouts.Add(e.PaymentKey), Offer = null, PlanSignature = null, Lowered = null,
            // The days an approval may wait count from the payout that failed.
            ApprovedOn = loan.Disbursement!.On,
            MisenteredPayout = e.EnteredWrongly ? loan.Disbursement : null,
            MisenteredAccount = e.EnteredWrongly ? loan.Account : null,
            ApprovedFees = e.EnteredWrongly ? loan.ApprovedFees : [],
            Guarantees = Guarantee.Suspended(loan),
        }).Tell(NoticeKind.Reserved),
        RepaymentRegistered e => Repay(
            CapitalisedArrears.WithSettlement(e.IsCorrected ? Corrected(loan) : loan, e), e.PaymentKey, e.Amount, e.On,
            e.Allocation, e.OutstandingAfter, isRecovery: false, e.Guarantee, e.IsInDayOrder, e.TopUp?.QuotedOn),
        RecoveryReceived e =>
            Repay(loan, e.PaymentKey, e.Amount, e.On, e.Allocation, e.OutstandingAfter, isRecovery: true, e.Guarantee),
        RepaymentReversed e => Reverse(loan, e),
        LoanRepaid e =>
            (loan with
            {
                Status = LoanStatus.Repaid, CashBack = e.CashBack, Proposal = null, Offer = null,
                IsRepaidInDefault = loan.Status == LoanStatus.Defaulted,
            }).Tell(NoticeKind.Ended),
        CashBackRecounted e => loan with { CashBack = e.CashBack },
        LoanRecounted e => With(loan, Recounting.After(loan.Account!, e), e.OutstandingAfter) with
        {
            Lowered = e.Lowered.IsPositive ? e.Lowered + (loan.Lowered ?? loan.Account!.Zero) : loan.Lowered,
        },
        LoanReopened => (loan with { Status = LoanStatus.Disbursed, CashBack = null, DecidedWriteOff = null })
            .Tell(NoticeKind.Disbursed),
        MoneyReturned e => Return(Without(loan, e.PaymentKey), e),
        ReturnReversed e => TakeBack(loan, e),
        LoanAged e => loan with { Account = loan.Account!.AdvanceTo(e.On).WithOverdrawnDue(e.OverdrawnDueOn) },
        RestWaived e => Waive(loan, e),
        LoanDefaulted e => (loan with { Status = LoanStatus.Defaulted, DefaultedOn = e.On }).Tell(NoticeKind.Defaulted),
        LoanCured e => (loan with { Status = LoanStatus.Disbursed, DefaultedOn = e.IsDefaultUndone ? null : loan.DefaultedOn }).Tell(NoticeKind.Disbursed),
        ServiceRequested or ServiceCodeRejected or ServiceExpired or ServiceLocked or ServiceProvided => Servicing.Apply(loan, @event),
        GuaranteeEvents.RefundWrittenOff e => loan with
        {
            Account = loan.Account?.Add(new AccountFact.RefundWrittenOff(e.On, e.Number, e.Amount)),
            Proposal = null,
        },
        IGuaranteeEvent e => PaperGuarantors.Apply(Guarantee.Apply(loan, e), e),
        ICollateralEvent e => Collateral.Apply(loan, e),
        BranchChanged e => loan with { LaterBranch = e.Branch },
        MeetingNoted e => loan with { Account = loan.Account!.WithMeeting(e.Meeting) },
        MeetingStatusSet e => loan with { Account = loan.Account!.WithMeetingStatus(e) },
        RefinancingCorrected e => Refinancing.Apply(loan, e.Refinanced),
        ArrearsCapitalised e => CapitalisedArrears.Apply(loan, e),
        DueDateMoved e => loan with { Account = loan.Account!.WithDayOff(new(e.On, e.NextOn)) },
        DelinquencyPaused e => loan with
        {
            Account = loan.Account!.Pause(new DelinquencyPause(e.FromOn, e.UntilOn)),
            Proposal = loan.Proposal?.Correction is { } days && (days.FromOn, days.UntilOn) == (e.FromOn, e.UntilOn)
                ? null
                : loan.Proposal,
        },
        WriteOffProposed e =>
            loan.Propose(new(0, e.Meta.By, e.Reason, null, 0) { IsEarly = e.IsEarly, ValueDate = e.ValueDate }),
        RescheduleProposed e => loan.Propose(
            new(0, e.Meta.By, e.Reason, e.Terms, e.Duration) { DueDates = e.DueDates, Released = e.Released }),
        CorrectionProposed e => loan.Propose(new(0, e.Meta.By, e.Reason, null, 0) { Correction = e.Correction }),
        PlanOffered e => loan with { Offer = new(loan.Proposal!, e.UntilOn), Proposal = null },
        PlanOfferEnded => loan with { Offer = null },
        PlanSigned e => loan with
        {
            Offer = null,
            PlanSignature = new(e.ContractHash, e.Method, e.Meta.At),
            SignedScheduleVersion = loan.Account!.ScheduleVersion + 1,
        },
        PlanUndone e => With(loan with { Proposal = null, RescheduledCount = loan.RescheduledCount - 1 },
            loan.Account!.UndoPlan(), e.OutstandingAfter),
        PauseUndone e => With(loan with { Proposal = null, HasLostRelief = true },
            loan.Account!.UndoPause(new(e.FromOn, e.UntilOn)), e.OutstandingAfter),
        ChargeWaived e => Waive(loan, e),
        WaiverUndone e => With(loan with { Proposal = null, HasLostRelief = true },
            loan.Account!.UndoWaiver(e.Number), e.OutstandingAfter),
        BounceFeeCharged e => With(BounceFees.Charged(loan, e),
            loan.Account!.Add(new AccountFact.Charged(e.On, e.Bounced, e.Amount)), e.OutstandingAfter),
        BounceFeeRemoved e =>
            With(BounceFees.Removed(loan, e.Bounced), loan.Account!.WithoutFee(e.Bounced), e.OutstandingAfter),
        WriteOffUndone e => Resume(loan, e),
        // A project releases only a loan that it holds, and holds only one that was running.
        ImportTakenBack => (loan with
        {
            Status = LoanStatus.Cancelled, Account = null, Disbursement = null, Proposal = null, DefaultedOn = null,
            WrittenOffOn = null, RescheduledCount = 0, CashBack = null, PlanSignature = null, Lowered = null,
        }).Tell(NoticeKind.Disbursed).Tell(NoticeKind.Reserved)
            .Tell(NoticeKind.ReleaseFunds).Tell(NoticeKind.ReleaseAmount),
        ProposalRejected => loan with { Proposal = null },
        LoanWrittenOff e => WritingOff.WithRecoveries(loan with
        {
            Status = LoanStatus.WrittenOff, WrittenOffOn = e.On, Proposal = null,
            IsWrittenOffBeforeDefault = e.IsBeforeDefault, DecidedWriteOff = e,
            Account = loan.Account!.Add(new AccountFact.WrittenOff(e.On) { DecidedOn = e.DecidedOn }),
        }).Tell(NoticeKind.Ended),
        LoanRescheduled e => loan with
        {
            RescheduledCount = loan.RescheduledCount + 1, Proposal = null, CuresWhenDue = e.CuresWhenDue,
            Account = (e.IsCorrected ? loan.Account!.Corrected() : loan.Account!)
                .Add(new AccountFact.Rescheduled(e.On, e.Terms, e.Duration, e.IsCostCapped)
                {
                    DueDates = e.DueDates,
                    IsAheadPrincipal = !loan.Account!.Contract.HasEarlierRules,
                }),
        },
        NoticeTaken e => loan with { Notices = loan.Notices.RemoveAll(notice => notice.Number == e.Notice) },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    /// <summary>Payments whose money a replay moved hear of it, and the funds through them.</summary>
    private static Loan TellMoved(Loan before, Loan after) => before.Account is { } then && after.Account is { } now && then != now
        ? Repaying.Reallocated(then, now).Aggregate(after, (loan, moved) => loan.Tell(NoticeKind.Reallocated, moved))
        : after;

    /// <summary>Money that went back and is owed again has left, which the funds cannot tell by repayments.</summary>
    private static Loan TellOverdrawn(Loan before, Loan after) =>
        after.Account is { } now
        && (now.OverdrawnOfFunds != (before.Account?.OverdrawnOfFunds ?? now.Zero)
            || now.CashBackOwed != (before.Account?.CashBackOwed ?? now.Zero))
            ? after.TellOverdrawn(now.OverdrawnOfFunds, now.CashBackOwed)
            : after;

    private static Loan Begin(Loan loan, LoanStep step, EventMeta meta) =>
        loan with { Step = step, Steps = loan.Steps + 1, Began = meta.CommandId };

    /// <summary>From its first payment under today's rules on, all money of a loan is counted by them.</summary>
    private static Loan Corrected(Loan loan) => loan with { Account = loan.Account!.Corrected() };

    private static Loan Settled(Loan loan) => loan with { Step = LoanStep.None };

    /// <summary>The payment is not under way any more; another one may be.</summary>
    private static Loan Without(Loan loan, PaymentKey payment) => loan.PayoutUnderWay == payment ? loan with { PayoutUnderWay = null } : loan;

    private static LoanContract ContractOf(LoanApplication application, ReservationGranted granted)
    {
        var contract = new LoanContract(granted.Terms, application.Amount, application.Duration)
        {
            DueDates = application.DueDates,
            // A new plan can bring a rebate later, but then no agreement says that the rest is due early.
            ShortPayoffs = granted.Terms.GivesRebate() ? ShortPayoffRule.RestDueNext : ShortPayoffRule.RestDueLast,
        };
        return granted.HasPresentRules ? contract : EarlierContracts.Granted(contract, granted, application.Clauses);
    }

    /// <summary>No payment of this node paid it out; its own key stands for that one.</summary>
    private static Loan Import(Loan loan, LoanImported e)
    {
        var application = e.Application;
        var contract = Importing.ContractOf(e);
        var account = LoanAccount.Open(contract, e.DisbursedOn);
        if (account.Outstanding != e.Outstanding)
            throw new InvalidOperationException("The arithmetic no longer gives what was stored for an imported loan.");
        return (loan with
        {
            Application = application, ReceivedAt = e.Meta.At, Contract = contract, Status = LoanStatus.Disbursed,
            Account = account, ApprovedOn = e.DisbursedOn,
            Disbursement = new(new PaymentKey(e.LoanKey.Value), application.PayoutTo, application.Amount, e.DisbursedOn,
                e.Meta.At),
        }).Tell(NoticeKind.Imported).Tell(NoticeKind.Lent).Tell(NoticeKind.Disbursed);
    }

    private static Loan Disburse(Loan loan, LoanDisbursed e)
    {
        if (e.Refinanced is not null)
            loan = loan with { RescheduledCount = 1, CuresWhenDue = true };
        var contract = SignedTable.Within(loan.Contract!, e.InterestLimit) with
        {
            Refinanced = e.Refinanced,
            Arrears = loan.ArrearsUnderWay?.Payout == e.PaymentKey ? loan.ArrearsUnderWay.Arrears : null,
        };
        var account = LoanAccount.Open(contract, e.On);
        MustBe(loan, account.Commitment == e.CommitmentAmount, e.PaymentKey);
        return (KeptDecisions.Opened(loan, account, e) with
        {
            Status = LoanStatus.Disbursed,
            Disbursement = new(e.PaymentKey, loan.Application!.PayoutTo, e.Amount, e.On, e.Meta.At),
        }).Tell(NoticeKind.Disbursed);
    }

    private static Loan Repay(Loan loan, PaymentKey payment, Money amount, DateOnly on, RepaymentAllocation allocation, Money outstandingAfter,
        bool isRecovery, int? guarantee, bool isInDayOrder = false, DateOnly? quotedOn = null)
    {
        var paid = new AccountFact.Repaid(quotedOn ?? on, payment, amount)
        {
            IsInDayOrder = isInDayOrder,
            Guarantee = guarantee,
        };
        var account = loan.Account!.Add(paid);
        MustBe(loan, account.Allocations[payment].IsSame(allocation) && account.Outstanding == outstandingAfter,
            payment);
        var taken = new LoanPayment(payment, amount, on, IsReversed: false, isRecovery) { Guarantee = guarantee };
        var receipt = new LoanReceipt(taken, allocation, outstandingAfter);
        return WritingOff.WithRecoveries(
            loan with { Account = account, Receipts = loan.Receipts.Add(payment, receipt) });
    }

    private static Loan Reverse(Loan loan, RepaymentReversed e)
    {
        var account = loan.Account!.Reverse(e.PaymentKey);
        MustBe(loan, account.Outstanding == e.OutstandingAfter, e.PaymentKey);
        var receipt = loan.Receipts[e.PaymentKey];
        return loan with
        {
            Account = account,
            Receipts = loan.Receipts.SetItem(e.PaymentKey, receipt with { Payment = receipt.Payment with { IsReversed = true } }),
        };
    }

    private static Loan Waive(Loan loan, RestWaived e)
    {
        var account = e.IsCorrected ? loan.Account!.Corrected() : loan.Account!.Add(new AccountFact.RestWaived(e.On));
        if (account.Outstanding != e.OutstandingAfter && !loan.IsReordered)
            throw new InvalidOperationException("This release computes another amount than was stored for the waived "
                + "rest. Go back to the previous release and report this.");
        return loan with { Account = account };
    }

    private static Loan Waive(Loan loan, ChargeWaived e)
    {
        var count = loan.UnnumberedWaivers + (e.Number is null ? 1 : 0);
        var fact = new AccountFact.Waived(e.On, e.Charge, e.Amount, e.Number ?? count)
        {
            IsOfUnpaidOnly = e.Number is null,
            IsInDayOrder = e.IsInDayOrder,
        };
        return With(
            loan with { Proposal = null, UnnumberedWaivers = count }, loan.Account!.Add(fact), e.OutstandingAfter);
    }

    private static Loan Return(Loan loan, MoneyReturned e)
    {
        var account =
            Returning.Returned(loan.Account!, e.Direction, e.PaymentKey, e.Amount, e.On, e.Premium, e.Guarantee);
        MustBe(loan, account.Outstanding == e.OutstandingAfter, e.PaymentKey);
        var returned = new LoanReturn(e.PaymentKey, e.Direction, e.Amount, e.On, IsReversed: false);
        return loan with
        {
            Account = account, Returns = loan.Returns.Add(e.PaymentKey, returned with { Guarantee = e.Guarantee }),
        };
    }

    private static Loan TakeBack(Loan loan, ReturnReversed e)
    {
        var account = Returning.Reversed(loan.Account!, loan.Returns[e.PaymentKey]);
        MustBe(loan, account.Outstanding == e.OutstandingAfter, e.PaymentKey);
        return loan with
        {
            Account = account, Returns = loan.Returns.SetItem(e.PaymentKey, loan.Returns[e.PaymentKey] with { IsReversed = true }),
        };
    }

    /// <summary>What came after the write-off were ordinary repayments.</summary>
    private static Loan Resume(Loan loan, WriteOffUndone e)
    {
        var running = (With(loan, loan.Account!.Resumed().AdvanceTo(e.On), e.OutstandingAfter) with
        {
            Status = LoanStatus.Disbursed, WrittenOffOn = null, Proposal = null,
            DecidedWriteOff = e.Reason is null ? loan.DecidedWriteOff : null,
            Receipts = loan.Receipts.ToImmutableDictionary(
                one => one.Key, one => one.Value with { Payment = one.Value.Payment with { IsRecovery = false } }),
        }).Tell(NoticeKind.Disbursed);
        // The accounts leave out a write-off that is undone within its month, so there the loan is still running.
        return (loan.WrittenOffOn is null ? loan.Status != LoanStatus.Defaulted : loan.IsWrittenOffBeforeDefault)
            ? running
            : (running with { Status = LoanStatus.Defaulted }).Tell(NoticeKind.Defaulted);
    }

    private static Loan With(Loan loan, LoanAccount account, Money stored) =>
        account.Outstanding == stored || loan.IsReordered
        ? loan with { Account = account }
        : throw new InvalidOperationException("This release computes another amount than was stored for a correction "
            + "of the loan. Go back to the previous release and report this.");

    private static void MustBe(Loan loan, bool isSame, PaymentKey payment)
    {
        if (!isSame && !loan.IsReordered)
            throw new InvalidOperationException("This release computes another result than was stored for "
                + $"payment {payment}. Go back to the previous release and report this.");
    }
}
