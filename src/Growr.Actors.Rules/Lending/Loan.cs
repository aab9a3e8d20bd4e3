using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>What the loan waits for before it can go on.</summary>
public enum LoanStep { None, AskingProject, AskingFunds }

/// <summary>
/// One loan from application to end. The API and Payments talk to it; it talks to its project, which holds its amount, and to
/// the project's funds. All of it, the open step of an application included, is rebuilt from its events.
/// </summary>
public sealed record Loan(EntityId Id) : IAggregate<Loan, ILoanCommand, ILoanEvent>
{
    public LoanApplication? Application { get; init; }
    public DateTimeOffset ReceivedAt { get; init; }

    /// <summary>Why the application failed; then no loan ever exists under this key.</summary>
    public Refusal? Declined { get; init; }

    /// <summary>True if the office has declined the draft, which cancels it.</summary>
    public bool IsDraftDeclined { get; init; }

    public LoanStep Step { get; init; }

    /// <summary>The command that waits for the step, and how many steps there were.</summary>
    public CommandId Began { get; init; }

    public int Steps { get; init; }

    /// <summary>Null while there is only an application.</summary>
    public LoanStatus? Status { get; init; }

    public LoanContract? Contract { get; init; }
    public int CriteriaVersion { get; init; }
    public DateOnly? ApprovedOn { get; init; }

    /// <summary>Who has decided that it be given; null where the project's rules did.</summary>
    public ActorId? ApprovedBy { get; init; }
    public DateOnly? PlannedOn { get; init; }

    /// <summary>How often the amount or duration of the draft was changed.</summary>
    public int OfferVersion { get; init; }
    public ImmutableArray<Ballot> Ballots { get; init; } = [];

    /// <inheritdoc cref="ApprovalBegun.Doubts"/>
    public ImmutableArray<FailedCheck>? Doubts { get; init; }

    /// <summary>As in <see cref="LoanView.AgreementVersion"/>.</summary>
    public int? AgreementVersion { get; init; }
    public LoanSignature? Signature { get; init; }
    public LoanPayout? Disbursement { get; init; }

    /// <summary>The payout that was reversed last, if it was entered wrongly.</summary>
    public LoanPayout? MisenteredPayout { get; init; }

    /// <summary>The account of that payout, until the next one has taken its <see cref="KeptDecisions"/>.</summary>
    internal LoanAccount? MisenteredAccount { get; init; }

    /// <summary>Whether a waiver or a pause was ever undone.</summary>
    internal bool HasLostRelief { get; init; }

    /// <summary>The bounce fees that were not taken back, whether or not the account has them.</summary>
    internal ImmutableList<BounceFeeCharged> ApprovedFees { get; init; } = [];

    /// <summary>The payment that hands money to the borrower now.</summary>
    public PaymentKey? PayoutUnderWay { get; init; }

    /// <summary>Payouts that failed or were taken back.</summary>
    public ImmutableHashSet<PaymentKey> VoidPayouts { get; init; } = [];
    public LoanAccount? Account { get; init; }
    public ImmutableDictionary<PaymentKey, LoanReceipt> Receipts { get; init; } = ImmutableDictionary<PaymentKey, LoanReceipt>.Empty;
    public ImmutableDictionary<PaymentKey, LoanReturn> Returns { get; init; } = ImmutableDictionary<PaymentKey, LoanReturn>.Empty;
    public Money? CashBack { get; init; }
    public DateOnly? DefaultedOn { get; init; }
    public DateOnly? WrittenOffOn { get; init; }
    public bool IsWrittenOffBeforeDefault { get; init; }

    /// <summary>It stays when a payment of an earlier day undoes it, because that payment may be reversed.</summary>
    internal LoanEvents.LoanWrittenOff? DecidedWriteOff { get; init; }
    public bool IsRepaidInDefault { get; init; }
    public int UnnumberedWaivers { get; init; }
    public ImmutableList<ServiceRequest> Services { get; init; } = [];
    public int RescheduledCount { get; init; }

    /// <summary>As in <see cref="LoanRescheduled"/>, for the plan in force.</summary>
    public bool CuresWhenDue { get; init; }
    public LoanProposal? Proposal { get; init; }
    public int ProposalsMade { get; init; }
    public OfferedPlan? Offer { get; init; }

    /// <summary>The borrower's signature under the last new plan that needed one.</summary>
    public LoanSignature? PlanSignature { get; init; }

    /// <summary>The version of the schedule that <see cref="PlanSignature"/> is for.</summary>
    public int SignedScheduleVersion { get; init; }

    /// <summary>What was taken off the debt when the loan was counted again; null for nothing.</summary>
    public Money? Lowered { get; init; }
    internal ImmutableList<(PaymentKey Settlement, TopUpLink Link)> TopUps { get; init; } = [];
    internal ImmutableList<TopUpSettlement> Settlements { get; init; } = [];
    internal ImmutableList<Guarantee> Guarantees { get; init; } = [];
    internal ImmutableList<Collateral> Collateral { get; init; } = [];

    /// <summary>What was told for a payout that has not reached this loan yet.</summary>
    internal ArrearsCapitalised? ArrearsUnderWay { get; init; }

    public ImmutableList<LoanNotice> Notices { get; init; } = [];
    public int NoticesMade { get; init; }
    public int OverdrawnNoticesMade { get; init; }
    /// <summary>Null while it is in the branch of its application.</summary>
    internal int? LaterBranch { get; init; }

    public int Branch => LaterBranch ?? Application?.Branch ?? 0;

    public long Version { get; init; }

    /// <summary>For reports: its events come in another order than they were stored, so their sums differ.</summary>
    internal bool IsReordered { get; init; }

    public LoanKey Key => new(Id.Key);

    /// <summary>On the day the account stands at.</summary>
    public int DaysPastDue => Account is { } account ? account.ArrearsOn(account.AsOf).DaysPastDue : 0;

    /// <summary>The late charges and bounce fees that stand or were waived; null before the payout.</summary>
    public Money? Charged => (Account ?? MisenteredAccount) is { } account
        ? account.Penalties + account.WaivedOf(WaivedCharge.Penalty)
        : null;

    internal bool IsPyramiding => Status != LoanStatus.Repaid && Account is { IsPyramiding: true };

    internal bool HasMissedRebate => Status != LoanStatus.Repaid && Account is { HasMissedRebate: true };

    internal EntityId ProjectId => new(Id.Tenant, EntityKinds.Projects, Application!.ProjectKey.Value);
    internal EntityId FundsId => ProjectId with { Kind = EntityKinds.Funding };

    public static Loan Empty(EntityId id) => new(id);

    public Decision<ILoanEvent> Decide(ILoanCommand command, EventMeta meta) =>
        command is EndDay { FromOn: { } first } run
            ? MissedDays.Decide(this, first, run with { FromOn = null }, meta)
            : GuaranteeConsequences.Of(this, DecideOwn(command, meta), meta);

    private Decision<ILoanEvent> DecideOwn(ILoanCommand command, EventMeta meta) => command switch
    {
        Apply apply =>
            Application is null
                ? Applying.Receive(this, apply, meta)
                : Refuse(Codes.Duplicate, $"There is already a loan or application with the key {Key}. Apply again "
                    + $"with a new key."),
        Import import => Importing.Decide(this, import, meta),
        _ when DateFault(command) is { } fault => fault,
        EndDay when Status is null => AlreadyDone<ILoanEvent>(),
        _ when Step != LoanStep.None =>
            Refuse(Codes.IllegalState, "This application is still being processed. Try again in a "
                + "moment.") with { Retryable = true },
        _ when Status is null => Refuse(Codes.NotFound, $"There is no loan with the key {Key}."),
        EndDay day when Recounting.WasOvercharged(this) =>
            Recounting.Before(this, day, day.On, meta, endsAllRules: true),
        EndDay day when IsPyramiding => Recounting.Before(this, day, day.On, meta, endsPyramiding: true),
        ConfirmProposal one when IsPyramiding => Recounting.Before(this, one, one.On, meta, endsPyramiding: true),
        EndDay day when HasMissedRebate => Recounting.Before(this, day, day.On, meta, givesRebate: true),
        ConfirmProposal confirm when HasMissedRebate =>
            Recounting.Before(this, confirm, confirm.On, meta, givesRebate: true),
        EndDay day when RaisedInstalments.MustEnd(this) => RaisedInstalments.End(this, day, day.On, meta),
        EndDay day when BounceFees.Lost(this, day.On) is { } fee && day.On >= Account!.AsOf =>
            Then([BounceFees.Charge(this, fee.Bounced, fee.ProposedBy, fee.Reason, day.On, meta)], day, meta),
        RegisterRepayment paid when RaisedInstalments.ArePossible(this) =>
            RaisedInstalments.End(this, paid, paid.On, meta),
        RegisterRepayment paid when BounceFees.RemovedBy(this, paid, meta) is { } removed =>
            Then([removed], paid, meta),
        Approve or VoteAgainst or Decline or Sign or Cancel => Agreeing.Decide(this, command, meta),
        BeginPayout or EndPayout => HandingOver.Decide(this, command, meta),
        RegisterDisbursement or ReverseDisbursement => PayingOut.Decide(this, command, meta),
        RegisterRepayment or ReverseRepayment => Repaying.Decide(this, command, meta),
        EndDay day => EndOf(day, meta),
        MoveDueDate move => Excusing.Decide(this, move, meta),
        ExcuseEarlyDays early => Excusing.Decide(this, early, meta),
        PauseLateness pause => Correcting.Decide(this, pause, meta),
        SetBranch set => set.Branch == Branch
            ? AlreadyDone<ILoanEvent>()
            : Accept<ILoanEvent>(new BranchChanged(meta, Key, set.Branch, set.On)),
        NoteMeeting note => Excusing.Decide(this, note, meta),
        SetMeetingStatus set => Excusing.Decide(this, set, meta),
        CorrectRefinancing correct => Refinancing.Decide(this, correct, meta),
        CapitaliseArrears told => CapitalisedArrears.Decide(this, told, meta),
        RequestService or ConfirmService => Servicing.Decide(this, command, meta),
        RegisterReturn or ReverseReturn => Returning.Decide(this, command, meta),
        ProposeWriteOff or ProposeReschedule or ProposeCorrection or ConfirmProposal or RejectProposal =>
            Proposing.Decide(this, command, meta),
        IGuaranteeCommand about => Guaranteeing.Decide(this, about, meta),
        ICollateralCommand about => Lending.Collateral.Decide(this, about, meta),
        SignPlan sign => Replanning.Sign(this, sign, meta),
        DeclinePlan decline => Replanning.Decline(this, decline.Proposal, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public Loan Apply(ILoanEvent @event) => LoanHistory.Apply(this, @event) with { Version = Version + 1 };

    public ProcessStep? PendingStep => Step switch
    {
        LoanStep.AskingProject => Applying.AskProject(this),
        LoanStep.AskingFunds => Applying.AskFunds(this),
        _ => Notices.IsEmpty ? null : Notices[0].Step(this),
    };

    public Decision<ILoanEvent> Settle(object reply, EventMeta meta) => (reply, Step) switch
    {
        // A refusal that time can heal is asked again; so is whatever is no answer at all.
        (Replies.Refused { Refusal.Retryable: true } or not CommandReply, _) => AskAgain<ILoanEvent>(),
        (_, LoanStep.None) => Accept<ILoanEvent>(new NoticeTaken(meta, Key, Notices[0].Number)),
        (_, LoanStep.AskingFunds) => Applying.SettleFunds(this, (reply as Replies.Refused)?.Refusal, meta),
        (ProjectReplies.LoanReserved or Replies.Refused, _) => Applying.SettleProject(this, (CommandReply)reply, meta),
        _ => AskAgain<ILoanEvent>(),
    };

    public CommandReply Reply(ILoanCommand command, Replies.Done done) =>
        command is RegisterRepayment { PaymentKey: var payment } && Receipts.TryGetValue(payment, out var receipt)
            ? new LoanReplies.RepaymentTaken(done.CommandId, payment, receipt.Allocation, receipt.OutstandingAfter)
            : done;

    public IWire Answer(IEntityQuery query) => query switch
    {
        LoanQueries.GetApplication => Application is null ? new Replies.Absent(Id)
            : new ApplicationView(Application, Status, Declined, Version)
            {
                OfferVersion = OfferVersion,
                Ballots = Ballots.IsEmpty ? null : Ballots,
            },
        LoanQueries.GetLoan or LoanQueries.GetPayoff or LoanQueries.GetOutcome when Status is null => new Replies.Absent(Id),
        LoanQueries.GetLoan get => get.On is { } on ? LoanViews.On(this, on) : LoanViews.Of(this),
        LoanQueries.GetPayoff or LoanQueries.GetOutcome when Account is null => new Replies.Absent(Id),
        LoanQueries.GetOutcome => LoanViews.OutcomeOf(this, Account),
        LoanQueries.GetPayoff payoff => new PayoffView(Key, Application!.ProjectKey, Account.BeganOn, payoff.On,
            Account.PayoffOn(payoff.On))
        {
            IsImported = Account.IsImported,
            OwedToGuarantors = -GuaranteeViews.CreditLeft(this) is { IsPositive: true } owed ? owed : null,
        },
        GetSecurity security => Status is null ? new Replies.Absent(Id) : GuaranteeViews.Of(this, security.On),
        LoanQueries.GetTopUpRisk { On: var day } =>
            Account?.BeganOn <= day && Account.AsItWasOn(day) is var then
                ? new TopUpRisk(Lateness.PassedOn(then, day)) { Payoff = then.PayoffOn(day) }
                : new Replies.Absent(Id),
        LoanQueries.GetRescheduled plan =>
            Proposing.Preview(this, plan) is { } after ? LoanViews.On(after, plan.On) : new Replies.Absent(Id),
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    /// <summary>Some events, and then what becomes of a command.</summary>
    internal Decision<ILoanEvent> Then(ILoanEvent[] first, ILoanCommand command, EventMeta meta) =>
        first.Aggregate(this, (loan, @event) => loan.Apply(@event)).Decide(command, meta) switch
        {
            Decision<ILoanEvent>.Accepted { Events: var events } => Accept<ILoanEvent>([.. first, .. events]),
            Decision<ILoanEvent>.AlreadyDone => Accept(first),
            var refused => refused,
        };

    private Decision<ILoanEvent> EndOf(EndDay day, EventMeta meta) =>
        Servicing.Lapsed(this, meta) is [_, ..] lapsed ? Then(lapsed, day, meta) : Ageing.Decide(this, day, meta);

    private static Refusal? DateFault(ILoanCommand command) => DatesOf(command)
        .Where(day => !Calendar.IsBusinessDate(day))
        .Select(day => Refuse(Codes.Validation, ValueDate.OutOfRange(day)) with { Field = "on" }).FirstOrDefault();

    /// <summary>Days that a caller names: the account goes there, and could not come back from the end of time.</summary>
    private static DateOnly[] DatesOf(ILoanCommand command) => command switch
    {
        Approve one => [one.On],
        VoteAgainst one => [one.On],
        BeginPayout one => [one.On],
        RegisterDisbursement one => [one.On],
        RegisterRepayment one => [one.On],
        RegisterReturn one => [one.On],
        EndDay one => [one.On, one.NextWorkingOn ?? one.On],
        ProposeWriteOff one => [one.On],
        ProposeCorrection one => [one.On, one.Correction.FromOn ?? one.On, one.Correction.UntilOn ?? one.On],
        ConfirmProposal one => [one.On],
        SignPlan one => [one.On],
        _ => [],
    };

    internal Loan Tell(
        NoticeKind kind, Reallocation? moved = null, TopUpLink? topUp = null, CapitalisedArrears? arrears = null) =>
        this with
        {
            Notices = Notices.Add(new(NoticesMade, kind, moved) { TopUp = topUp, Arrears = arrears }),
            NoticesMade = NoticesMade + 1,
        };

    /// <summary>These notices count below zero: journals from before there were any know the others by their numbers.</summary>
    internal Loan TellOverdrawn(Money sum, Money cashBack) => this with
    {
        Notices = Notices.Add(new(-1 - OverdrawnNoticesMade, NoticeKind.Overdrawn, Overdrawn: sum)
        {
            CashBack = cashBack.IsZero ? null : cashBack,
        }),
        OverdrawnNoticesMade = OverdrawnNoticesMade + 1,
    };

    internal Loan Propose(LoanProposal proposal) =>
        this with { Proposal = proposal with { Number = ProposalsMade + 1 }, ProposalsMade = ProposalsMade + 1 };

    internal Refusal IllegalIn(string step) =>
        Refuse(Codes.IllegalState, $"A loan that is {LoanViews.NameOf(Status)} cannot {step}.");
}

/// <summary>A repayment as it was taken: what it was, and what the payer was told.</summary>
public sealed record LoanReceipt(LoanPayment Payment, RepaymentAllocation Allocation, Money OutstandingAfter);
