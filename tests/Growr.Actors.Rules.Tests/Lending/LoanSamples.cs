using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

/// <summary>Whole lives of loans, in which every event happens at least once.</summary>
public sealed class LoanSamples : IJournalSamples
{
    /// <summary>One event of each type.</summary>
    public IEnumerable<IDomainEvent> Events => Lives.SelectMany(life => life).DistinctBy(@event => @event.GetType());

    internal static IEnumerable<IReadOnlyList<ILoanEvent>> Lives =>
        [WrittenOff(), Repaid(), Returned(), Rescheduled(), Refinanced(), Declined(), NotFunded(), Cancelled(),
            Served(), NotMet(), Waived(), Imported(), Corrected(), Renewed(), TakenBack(), Recounted(), Unwaived(),
            Undone(), Charged(), Voted(), Guaranteed(), CollateralTests.EveryEvent(),
            PaperGuaranteeTests.EveryEvent(), WronglyRefunded()];

    private static List<ILoanEvent> WrittenOff()
    {
        var stories = new LoanStories();
        var loan = stories.Do(stories.WrittenOff, stories.Repay("rec", "100.00", new DateOnly(2026, 12, 1)));
        _ = stories.Do(loan, new Replies.Done(new CommandId("loan-1:notice:0:taken"), 1));
        return stories.Events;
    }

    private static List<ILoanEvent> Repaid()
    {
        var stories = new LoanStories();
        var loan = stories.Do(stories.Repaid, new ReverseRepayment(Id, stories.NextId, Admin, PaymentKey.From("all"), "bounced"));
        loan = stories.Do(loan, stories.End(new DateOnly(2026, 5, 17)));
        _ = stories.Do(loan, stories.Repay("again", "460.00", new DateOnly(2026, 5, 18)));
        return stories.Events;
    }

    private static List<ILoanEvent> Returned()
    {
        var stories = new LoanStories();
        var loan = stories.Do(stories.Repaid, stories.Return("back", PaymentDirection.CashBack, "12.00"));
        _ = stories.Do(loan, new ReverseReturn(Id, stories.NextId, Admin, PaymentKey.From("back"), "number unknown"));
        return stories.Events;
    }

    private static List<ILoanEvent> Rescheduled()
    {
        var stories = new LoanStories().WithEarlierBeginnings();
        var loan = stories.Stored(stories.Disbursed, meta =>
            new LoanEvents.DelinquencyPaused(meta, new(Id.Key), new(2026, 2, 15), new(2026, 2, 20), "flood", []));
        loan = stories.Do(loan, new ProposeReschedule(Id, stories.NextId, Admin, Terms, 8, "flood"));
        loan = stories.Do(loan, new RejectProposal(Id, stories.NextId, Other));
        loan = stories.Do(loan, new ProposeReschedule(Id, stories.NextId, Admin, Terms, 9, "flood"));
        loan = stories.Do(loan, new ConfirmProposal(Id, stories.NextId, Other, new DateOnly(2026, 3, 1)));
        loan = stories.Do(loan, stories.SignPlan(loan, new DateOnly(2026, 3, 1)));
        _ = stories.Do(loan, stories.Repay("p1", "109.00", new DateOnly(2026, 4, 1)));
        return stories.Events;
    }

    private static List<ILoanEvent> Refinanced()
    {
        var stories = new LoanStories();
        _ = stories.Do(stories.Disbursed, new ReverseDisbursement(Id, stories.NextId, Admin, PaymentKey.From("out"), "number unknown"));
        return stories.Events;
    }

    private static List<ILoanEvent> Declined()
    {
        var stories = new LoanStories();
        var refusal = Refusal.Of("No.", [new(Checks.Limits, Codes.LimitExceeded, "amount above 500.00 KES.")]);
        _ = stories.Do(stories.Received, stories.No(refusal));
        return stories.Events;
    }

    private static List<ILoanEvent> NotFunded()
    {
        var stories = new LoanStories();
        var begun = stories.Do(stories.Draft, new Approve(Id, stories.NextId, Admin, AppliedOn));
        _ = stories.Do(begun, stories.No(new Refusal(Codes.InsufficientFunds, "Short.")));
        return stories.Events;
    }

    private static List<ILoanEvent> Cancelled()
    {
        var stories = new LoanStories();
        _ = stories.Cancelled;
        return stories.Events;
    }

    private static List<ILoanEvent> NotMet()
    {
        var stories = new LoanStories();
        _ = stories.Do(stories.Do(stories.Signed, stories.Begin("out")), stories.GiveUp("out"));
        return stories.Events;
    }

    private static List<ILoanEvent> Waived()
    {
        var stories = new LoanStories();
        _ = stories.Do(stories.ShortOfARest, stories.End(new DateOnly(2026, 7, 15)));
        return stories.Events;
    }

    private static List<ILoanEvent> Imported()
    {
        var stories = new LoanStories();
        _ = stories.Do(stories.Do(Loan.Empty(Id), ImportedLoanTests.Declining()), stories.Repay("p1", "1900.00", new DateOnly(2026, 1, 15)));
        return stories.Events;
    }

    private static List<ILoanEvent> Corrected()
    {
        var (stories, on) = (new LoanStories(), new DateOnly(2026, 9, 1));
        var loan = stories.Agree(stories.WrittenOff, stories.Correct(new(CorrectionKind.UndoWriteOff), on), on);
        var waiver = new LoanCorrection(CorrectionKind.Waive) { Charge = WaivedCharge.Penalty, Amount = Kesh("5.00") };
        loan = stories.Agree(stories.Agree(loan, stories.Correct(waiver, on), on), stories.Plan(Terms, 12), on);
        _ = stories.Do(loan, new DeclinePlan(Id, stories.NextId, Borrower));
        return stories.Events;
    }

    private static List<ILoanEvent> Unwaived()
    {
        var (stories, on) = (new LoanStories(), new DateOnly(2026, 3, 1));
        var waiver = new LoanCorrection(CorrectionKind.Waive) { Charge = WaivedCharge.Principal, Amount = Kesh("50") };
        var loan = stories.Agree(stories.Disbursed, stories.Correct(waiver, on), on);
        _ = stories.Agree(loan, stories.Correct(new(CorrectionKind.UndoWaiver) { Waiver = 1 }, on), on);
        return stories.Events;
    }

    private static List<ILoanEvent> Undone()
    {
        var stories = new LoanStories();
        var on = new DateOnly(2026, 3, 1);
        var free = Terms with { InterestRate = RateE4.Zero, Penalty = new() };
        var loan = stories.Replanned(stories.Disbursed, free, 6, on);
        loan = stories.Agree(loan, stories.Correct(new(CorrectionKind.UndoPlan), on), on);
        var pause = new LoanCorrection(CorrectionKind.Pause) { FromOn = PaidOutOn, UntilOn = on };
        loan = stories.Agree(loan, stories.Correct(pause, on), on);
        _ = stories.Agree(loan, stories.Correct(pause with { Kind = CorrectionKind.UndoPause }, on), on);
        return stories.Events;
    }

    private static List<ILoanEvent> Charged()
    {
        var stories = new LoanStories();
        var on = new DateOnly(2026, 2, 15);
        var loan = stories.DisbursedUnder(Terms with { Penalty = new() { BounceFee = Kesh("5.00") } });
        loan = stories.Do(loan, stories.Repay("cheque", "109.00", on));
        loan = stories.Do(loan, new ReverseRepayment(Id, stories.NextId, Admin, new("cheque"), "bounced"));
        var fee = new LoanCorrection(CorrectionKind.ChargeBounceFee) { Payment = new("cheque") };
        _ = stories.Do(stories.Agree(loan, stories.Correct(fee, on), on), stories.Repay("again", "109.00", on));
        return stories.Events;
    }

    private static List<ILoanEvent> Voted()
    {
        var stories = new LoanStories();
        var offer = new Approve(Id, stories.NextId, Admin, AppliedOn) { Amount = Kesh("400.00"), Reason = "Too much" };
        _ = stories.Do(stories.Do(stories.Draft, offer with { Tally = new(1, [Admin]) }), stories.Funded);
        return stories.Events;
    }

    private static List<ILoanEvent> Guaranteed()
    {
        var loan = GuaranteedLoan.Demanded();
        loan.Pay("8251", GuaranteedLoan.Amina);
        loan.Bounce(loan.Pay(loan.Payoff)).Agree(loan.Story.Plan(GuaranteedLoan.Declining, 24));
        loan.Do(loan.Sign(GuaranteedLoan.Beth, isByCard: true));
        loan.Do(new GuaranteeCommands.ConfirmGuarantee(Id, loan.NextId, Admin, GuaranteedLoan.Beth));
        loan.Do(loan.EndClaim(GuaranteedLoan.Amina, "8251") with { IsByCard = true });
        loan.Do(loan.EndClaim(GuaranteedLoan.Amina, "8251")).Pay("8252");
        return loan.Story.Events;
    }

    private static List<ILoanEvent> WronglyRefunded()
    {
        var loan = GuaranteedLoan.Demanded();
        var cheque = loan.Pay("8251", GuaranteedLoan.Amina);
        loan.Pay(loan.Payoff + Kesh("8251"));
        loan.Do(loan.Refund(Kesh("8251"), GuaranteedLoan.Amina)).Bounce(cheque);
        return loan.Agree(loan.Release(GuaranteedLoan.Amina, Kesh("8251"))).Story.Events;
    }

    private static List<ILoanEvent> Renewed()
    {
        var stories = new LoanStories();
        var loan = stories.Agreed(Terms, "600.00", 3, PaidOutOn, new DueDates { DayOfMonth = 30 });
        _ = stories.Do(loan, stories.End(PaidOutOn.AddDays(2)));
        return stories.Events;
    }

    private static List<ILoanEvent> TakenBack()
    {
        var stories = new LoanStories();
        var loan = stories.Do(Loan.Empty(Id), ImportedLoanTests.Declining());
        _ = stories.Agree(loan, stories.Correct(new(CorrectionKind.TakeBackImport), PaidOutOn), PaidOutOn);
        return stories.Events;
    }

    private static List<ILoanEvent> Recounted()
    {
        var (stories, dueOn) = (new LoanStories(), new DateOnly(2026, 2, 15));
        var loan = stories.Do(stories.Disbursed, stories.End(dueOn) with { NextWorkingOn = dueOn.AddDays(1) });
        loan = stories.Do(loan, stories.Repay("late", "654.00", dueOn.AddDays(3)));
        loan = stories.Do(loan, stories.Repay("early", "109.00", dueOn));
        loan = stories.Do(loan, new NoteMeeting(Id, stories.NextId, Agent, new(dueOn.AddDays(3), PaidOutOn)));
        loan = stories.Do(loan, new CorrectRefinancing(
            Id, stories.NextId, Admin, loan.Disbursement!.PaymentKey, new(PaidOutOn.AddDays(-40), 2, 0, false)));
        loan = stories.Do(loan, new SetMeetingStatus(Id, stories.NextId, Admin, dueOn, IsCancelled: true));
        loan = stories.Do(loan, new CapitaliseArrears(
            Id, stories.NextId, Admin, loan.Disbursement!.PaymentKey, new(Kesh("20"), Kesh("5"), Kesh("3"))));
        _ = stories.Do(loan, new SetBranch(Id, stories.NextId, Admin, Branch: 2, dueOn.AddDays(3)));
        return stories.Events;
    }

    private static List<ILoanEvent> Served()
    {
        var stories = new LoanStories();
        var loan = stories.Do(stories.Disbursed, stories.Deliver());
        for (var tries = 0; tries < OneTimeCodes.WrongCodesMax; tries++) loan = stories.Do(loan, stories.Confirm(WrongCode));
        loan = stories.Do(stories.Do(loan, stories.Deliver("s2")), stories.Confirm(RightCode, "s2"), Now + Servicing.CodeLifetime);
        loan = stories.Do(stories.Do(loan, stories.Deliver("s3")), stories.Confirm(RightCode, "s3"));
        _ = stories.Do(loan, stories.Repay("p1", "10.00", new DateOnly(2026, 2, 1)));
        return stories.Events;
    }
}
