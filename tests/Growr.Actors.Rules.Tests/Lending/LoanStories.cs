using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using static Growr.Actors.Lending.LoanCommands;

namespace Growr.Actors.Tests.Lending;

/// <summary>Loans brought to where a test begins, by the commands that lead there.</summary>
internal sealed class LoanStories
{
    public static readonly Currency Kes = Currency.Parse("KES");
    public static readonly EntityId Id = EntityId.Parse("t/loans/loan-1");
    public static readonly ActorId Admin = new("admin"), Other = new("other"), Borrower = new("borrower"), Agent = new("agent");
    public static readonly DateOnly AppliedOn = new(2026, 1, 10), PaidOutOn = new(2026, 1, 15);
    public static readonly DateTimeOffset Now = new(2026, 1, 10, 9, 0, 0, TimeSpan.Zero);
    public static readonly string Hash = new('a', 64), RightCode = new('c', 64), WrongCode = new('d', 64);

    /// <summary>600.00 at 18 % flat over six months: 109.00 each; late fee 5.00 after 7 days.</summary>
    public static readonly LoanTerms Terms = new()
    {
        Type = LoanType.Flat, InterestRate = RateE4.FromPercent(18), CashBackRate = RateE4.FromPercent(2),
        DisbursementFeeRate = RateE4.FromPercent(3), Penalty = new PenaltyTerms { LateFee = Kesh("5.00"), AfterDays = 7 },
    };

    private int _commands;
    private Func<ILoanEvent, ILoanEvent> _asStored = @event => @event;

    public CommandId NextId => new($"c{++_commands}");

    /// <summary>The clauses of the loans that <see cref="Agreed"/> makes.</summary>
    public AgreementClauses? Clauses { get; set; }

    public static Money Kesh(string amount) => Money.Parse(amount, Kes);

    public static VerificationOutcome Passed => new(true, [], 1, "did:key:zVerifier", Hash, Now.AddHours(24));

    public static LoanApplication Application => new("ref-1", ProjectKey.From("p1"), Kesh("600.00"), 6, "did:key:zBorrower", Passed,
        new PayoutTo(PaymentRail.Cash), AppliedOn);

    public EventMeta Meta(ILoanCommand command, DateTimeOffset? at = null) => new(Id.Tenant, command.CommandId, "digest", command.By, at ?? Now);

    public Decision<ILoanEvent> Decide(Loan loan, ILoanCommand command, DateTimeOffset? at = null) => loan.Decide(command, Meta(command, at));

    /// <summary>All that happened, in order.</summary>
    public List<ILoanEvent> Events { get; } = [];

    /// <summary>The loan after a command that must be granted.</summary>
    public Loan Do(Loan loan, ILoanCommand command, DateTimeOffset? at = null)
    {
        var events = Assert.IsType<Decision<ILoanEvent>.Accepted>(Decide(loan, command, at)).Events;
        return Store(loan, events);
    }

    /// <summary>The loan after the answer to its open step.</summary>
    public Loan Do(Loan loan, CommandReply answer, DateTimeOffset? at = null)
    {
        var meta = new EventMeta(Id.Tenant, answer.CommandId, "digest", ActorId.System, at ?? Now);
        var events = Assert.IsType<Decision<ILoanEvent>.Accepted>(loan.Settle(answer, meta)).Events;
        Assert.NotEmpty(events);
        return Store(loan, events);
    }

    /// <summary>From now on, events of this type are stored in the form that an earlier release gave them.</summary>
    public LoanStories Storing<TEvent>(Func<TEvent, TEvent> earlierForm) where TEvent : ILoanEvent
    {
        var before = _asStored;
        _asStored = @event => before(@event) is TEvent found ? earlierForm(found) : before(@event);
        return this;
    }

    /// <summary>From now on, loans begin with the events of release 1.5.0, and so under earlier rules.</summary>
    public LoanStories WithEarlierBeginnings() =>
        Storing<LoanEvents.ReservationGranted>(AsReleased).Storing<LoanEvents.LoanImported>(AsReleased);

    private static LoanEvents.ReservationGranted AsReleased(LoanEvents.ReservationGranted granted) => granted with
    {
        HasPresentRules = false,
        IsByBalance = true,
        CapsCapitalised = granted.Terms.GraceMode == GraceMode.Capitalise,
        LimitsCashBack = !granted.Terms.CashBackRate.IsZero,
    };

    private static LoanEvents.LoanImported AsReleased(LoanEvents.LoanImported imported)
    {
        var earlier = imported with { HasPresentRules = false };
        var account = LoanAccount.Open(Importing.ContractOf(earlier), earlier.DisbursedOn);
        return earlier with { EndsOn = account.EndsOn, Outstanding = account.Outstanding };
    }

    private Loan Store(Loan loan, IEnumerable<ILoanEvent> events)
    {
        var stored = events.Select(_asStored).ToList();
        Events.AddRange(stored);
        return stored.Aggregate(loan, (before, @event) => before.Apply(@event));
    }

    public Refusal Refused(Loan loan, ILoanCommand command, DateTimeOffset? at = null) =>
        Assert.IsType<Decision<ILoanEvent>.Refused>(Decide(loan, command, at)).Refusal;

    public void Unchanged(Loan loan, ILoanCommand command) => Assert.IsType<Decision<ILoanEvent>.AlreadyDone>(Decide(loan, command));

    public ProjectReplies.LoanReserved Held(ApprovalMode mode) => new(NextId, new(Id.Key), Terms, 1, "", mode);
    public Replies.Done Funded => new(NextId, 1);
    public Replies.Refused No(Refusal refusal) => new(NextId, refusal);
    public RegisterRepayment Repay(string payment, string amount, DateOnly on) => new(Id, NextId, Borrower, PaymentKey.From(payment), Kesh(amount), on);
    public RegisterReturn Return(string payment, PaymentDirection direction, string amount) =>
        new(Id, NextId, Admin, PaymentKey.From(payment), direction, Kesh(amount), new DateOnly(2026, 3, 1));
    public BeginPayout Begin(string payment) => new(Id, NextId, Admin, PaymentKey.From(payment), PaymentDirection.Disbursement, Kesh("582.00"), PaidOutOn);
    public BeginPayout Begin(RegisterReturn back) => new(Id, NextId, Admin, back.PaymentKey, back.Direction, back.Amount, back.On);
    public EndPayout GiveUp(string payment) => new(Id, NextId, Admin, PaymentKey.From(payment));
    public RegisterDisbursement PayOut(string payment) => new(Id, NextId, Admin, PaymentKey.From(payment), Kesh("582.00"), PaidOutOn);
    public EndDay End(DateOnly on) => new(Id, NextId, ActorId.System, on);

    public RequestService Deliver(string key = "s1") => new(Id, NextId, Agent, new ServiceKey(key), "Dairy goat", 2, RightCode, Hash);
    public ConfirmService Confirm(string code, string key = "s1") => new(Id, NextId, Borrower, new ServiceKey(key), code, ServiceConfirmation.BorrowerCode);

    public Loan Received => Do(Loan.Empty(Id), new Apply(Id, NextId, Borrower, Application));
    public Loan Draft => Do(Received, Held(ApprovalMode.Manual));
    public Loan Approved => Do(Do(Received, Held(ApprovalMode.Auto)), Funded);
    public Loan Signed => Do(Approved, new Sign(Id, NextId, Borrower, Hash, SignatureMethod.Pin));
    public Loan Disbursed => DisbursedUnder(Terms);

    /// <summary>Paid out under terms of the project.</summary>
    public Loan DisbursedUnder(LoanTerms terms)
    {
        var loan = Do(Do(Received, Held(ApprovalMode.Auto) with { Terms = terms }), Funded);
        return Do(Do(loan, new Sign(Id, NextId, Borrower, Hash, SignatureMethod.Pin)), PayOut("out"));
    }

    /// <summary>Any loan, applied for and paid out on a day.</summary>
    public Loan Lent(LoanTerms terms, string amount, int duration, DateOnly on, DueDates? dates = null) =>
        PaidOut(Agreed(terms, amount, duration, on, dates), on);

    public Loan Agreed(LoanTerms terms, string amount, int duration, DateOnly on, DueDates? dates = null)
    {
        var application = Application with { Amount = Kesh(amount), Duration = duration, On = on, DueDates = dates };
        application = application with { Clauses = Clauses };
        var loan = Do(Loan.Empty(Id), new Apply(Id, NextId, Borrower, application));
        loan = Do(Do(loan, Held(ApprovalMode.Auto) with { Terms = terms }), Funded);
        return Do(loan, new Sign(Id, NextId, Borrower, Hash, SignatureMethod.Pin));
    }

    public Loan PaidOut(Loan loan, DateOnly on) =>
        Do(loan, PayOut("out") with { Amount = loan.Contract!.Payout, On = on });

    /// <summary>One admin proposes something, and the other confirms it.</summary>
    public Loan Agree(Loan loan, ILoanCommand proposal, DateOnly on) =>
        Do(Do(loan, proposal), new ConfirmProposal(Id, NextId, Other, on));

    public ProposeCorrection Correct(LoanCorrection correction, DateOnly on) =>
        new(Id, NextId, Admin, on, correction, "a mistake");

    public ProposeCorrection Pause(DateOnly fromOn, DateOnly untilOn) =>
        Correct(new(CorrectionKind.Pause) { FromOn = fromOn, UntilOn = untilOn }, fromOn);

    public ProposeReschedule Plan(LoanTerms terms, int duration) => new(Id, NextId, Admin, terms, duration, "flood");

    public SignPlan SignPlan(Loan loan, DateOnly on) => new(Id, NextId, Borrower, on, Hash, SignatureMethod.Pin,
        ((LoanView)loan.Answer(new LoanQueries.GetLoan(Id) { On = on })).PlanOffer?.OutstandingAmount);

    /// <summary>With a new plan, which the borrower signs if that is needed.</summary>
    public Loan Replanned(Loan loan, LoanTerms terms, int duration, DateOnly on) =>
        Agree(loan, Plan(terms, duration), on) is var agreed && agreed.Offer is null
            ? agreed
            : Do(agreed, SignPlan(agreed, on));

    /// <summary>With a new plan that the cost cap cuts, as release 2.0.0 stored it.</summary>
    public Loan ReplannedAboveCap(Loan loan, LoanTerms terms, int duration, DateOnly on) => Stored(loan, meta =>
        new LoanEvents.LoanRescheduled(meta, loan.Key, Admin, on, terms, duration, "flood", on.AddMonths(duration))
        {
            IsCostCapped = true,
            CuresWhenDue = true,
        });

    /// <summary>Imported by a release that did not compare the schedule with the cost cap.</summary>
    public Loan ImportedAboveCap(Import import) =>
        Store(Loan.Empty(Id), Support.Decisions.EventsOf(Importing.Taken(Loan.Empty(Id), import, Meta(import))));

    public Loan WriteOff(Loan loan, DateOnly on) =>
        Agree(Do(loan, End(on)), new ProposeWriteOff(Id, NextId, Admin, on, "moved away"), on);

    /// <summary>The loan after an event that an earlier release has stored.</summary>
    public Loan Stored(Loan loan, Func<EventMeta, ILoanEvent> happened) =>
        Store(loan, [happened(new EventMeta(Id.Tenant, NextId, "digest", Admin, Now))]);

    /// <summary>The loan after a repayment that an earlier release has stored without recounting the loan.</summary>
    public Loan StoredRepayment(Loan loan, string payment, Money amount, DateOnly on)
    {
        var key = new PaymentKey(payment);
        var after = loan.Account!.Add(new AccountFact.Repaid(on, key, amount));
        return Stored(loan, meta => new LoanEvents.RepaymentRegistered(
            meta, loan.Key, key, amount, on, after.Allocations[key], after.Outstanding, []));
    }

    /// <summary>0.40 is unpaid, which is within the tolerance; the last instalment is due on 15 July.</summary>
    public Loan ShortOfARest => Do(DisbursedUnder(Terms with { ToleranceMinorUnits = 50 }), Repay("short", "653.60", new DateOnly(2026, 2, 1)));

    public Loan Repaid => Do(Disbursed, Repay("all", "654.00", new DateOnly(2026, 2, 1)));
    public Loan Cancelled => Do(Draft, new Cancel(Id, NextId, Borrower, "changed my mind"));

    /// <summary>91 days after 15 February.</summary>
    public Loan Defaulted => Do(Disbursed, End(new DateOnly(2026, 5, 17)));

    public Loan WrittenOff
    {
        get
        {
            var on = new DateOnly(2026, 8, 15);
            var loan = Do(Do(Defaulted, End(on)), new ProposeWriteOff(Id, NextId, Admin, on, "moved away"));
            return Do(loan, new ConfirmProposal(Id, NextId, Other, on));
        }
    }

    public Loan In(LoanStatus status) => status switch
    {
        LoanStatus.Draft => Draft,
        LoanStatus.Approved => Signed,
        LoanStatus.Disbursed => Disbursed,
        LoanStatus.Repaid => Repaid,
        LoanStatus.Defaulted => Defaulted,
        LoanStatus.Cancelled => Cancelled,
        LoanStatus.WrittenOff => WrittenOff,
        _ => throw new ArgumentOutOfRangeException(nameof(status), status, null),
    };
}
