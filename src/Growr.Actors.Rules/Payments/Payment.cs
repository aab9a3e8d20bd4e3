using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Payments.PaymentCommands;
using static Growr.Actors.Payments.PaymentEvents;

namespace Growr.Actors.Payments;

/// <summary>
/// One payment to or from a borrower, from its announcement to its confirmation or end. The API talks to it; it is the
/// durable process that brings the money into the loan and the project's funds, each once, and takes it back. Rebuilt
/// from its events.
/// </summary>
public sealed record Payment(EntityId Id) : IAggregate<Payment, IPaymentCommand, IPaymentEvent>
{
    public static readonly TimeSpan CodeLifetime = TimeSpan.FromMinutes(15);
    public const int WrongCodesMax = OneTimeCodes.WrongCodesMax;
    public const int KeyLengthMax = Ids.KeyLengthMax;

    public PaymentFacts? Facts { get; init; }

    /// <summary>The day of the order, or the one named with it; <see cref="IsDated"/> tells which.</summary>
    public DateOnly OrderedOn { get; init; }
    public bool IsDated { get; init; }

    /// <summary>It was entered while the node's date was in doubt, and stops before it reaches its loan.</summary>
    public bool AwaitsDate { get; init; }

    /// <summary>The first value date that the loan takes. Null in old journals.</summary>
    public DateOnly? EarliestOn { get; init; }

    /// <inheritdoc cref="LoanContract.Refinanced"/>
    public Lateness? Refinanced { get; init; }

    public TopUpLink? TopUp { get; init; }
    public PaymentStatus Status { get; init; }
    public PaymentStage Stage { get; init; }

    /// <summary>The loan was asked to stand still, and must hear should the payment come to nothing.</summary>
    public bool HasHeldLoan { get; init; }

    /// <summary>Who has let the node send the money; null while people send it.</summary>
    public ActorId? HandedOverBy { get; init; }

    public PaymentCode? Code { get; init; }
    public int WrongCodes { get; init; }

    /// <summary>The command whose answer waits for the open steps.</summary>
    public CommandId Began { get; init; }
    public ActorId? ConfirmedBy { get; init; }

    /// <summary>A move has its method from the start, so that nobody takes it for money that is awaited.</summary>
    public ConfirmationMethod? Method { get => Facts?.Move is null ? field : ConfirmationMethod.Moved; init; }
    public string? Proof { get; init; }
    public RepaymentAllocation? Allocation { get; init; }
    public Money? OutstandingAfter { get; init; }
    public string? ReversalReason { get; init; }
    public DateOnly? ReversalOn { get; init; }

    /// <summary>True if the money of a reversed payment did move, and will be entered again.</summary>
    public bool WasEnteredWrongly { get; init; }
    public int Reversals { get; init; }
    public int Reallocations { get; init; }
    public DateTimeOffset AddedAt { get; init; }
    public long Version { get; init; }

    internal PaymentKey Key => new(Id.Key);

    public static Payment Empty(EntityId id) => new(id);

    public Decision<IPaymentEvent> Decide(IPaymentCommand command, EventMeta meta) => command switch
    {
        AddDisbursement or AddReturn or RequestPaymentCode or AddRepayment =>
            PaymentAddition.Decide(this, command, meta),
        AddSheetPayment line => PaymentAddition.FromSheet(this, line, meta),
        AddMove move => PaymentAddition.Move(this, move.Facts, meta),
        AddSettlement { Facts.Move: not null } add =>
            PaymentAddition.Confirmed(this, add.Facts, ConfirmationMethod.Moved, meta),
        AddSettlement add => PaymentAddition.Confirmed(this, add.Facts, ConfirmationMethod.TopUp, meta, add.TopUp),
        _ when Facts is null => Refuse(Codes.NotFound, $"There is no payment with the key {Key}."),
        HandToRail hand => HandOver(hand, Facts, meta),
        ConfirmByProof or FailPayment
            when HandedOverBy is not null && Status == PaymentStatus.Pending && command.By != ActorId.System =>
            Refuse(Codes.IllegalState, "The node is sending this payment, and the provider's answer settles it."),
        ConfirmByCode confirm => PaymentConfirmation.ByCode(this, Facts, confirm, meta),
        ConfirmByProof confirm => PaymentConfirmation.ByProof(this, Facts, confirm, meta),
        DatePayment date => AwaitsDate && Status == PaymentStatus.Pending
            ? Accept<IPaymentEvent>(new PaymentDated(meta, Key, ValueDates.AfterDoubt(this, Facts, date)))
            : AlreadyDone<IPaymentEvent>(),
        FailPayment fail => Fail(fail, meta),
        ExpirePayment => Status == PaymentStatus.Pending && Stage == PaymentStage.Idle && Code?.ExpiresAt <= meta.At
            ? Accept<IPaymentEvent>(new PaymentExpired(meta, Key, null))
            : AlreadyDone<IPaymentEvent>(),
        ReversePayment reverse => Reverse(reverse, Facts, meta),
        ReallocatePayment reallocate => Reallocate(reallocate, Facts, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public Payment Apply(IPaymentEvent @event) => Applied(@event) with { Version = Version + 1 };

    public ProcessStep? PendingStep => Facts is null ? null : PaymentProcess.Next(this);

    public Decision<IPaymentEvent> Settle(object reply, EventMeta meta) => PaymentProcess.Settle(this, reply, meta);

    public IWire Answer(IEntityQuery query) => query switch
    {
        PaymentQueries.GetPayment when Facts is null => new Replies.Absent(Id),
        PaymentQueries.GetPayment => new PaymentView(
            Key, Facts, Status, Stage, Code?.ExpiresAt, WrongCodes, ConfirmedBy, Method, Proof ?? Facts.Proof,
            Allocation, OutstandingAfter, AddedAt, Version)
        {
            IsHandedOver = Status == PaymentStatus.Pending && HandedOverBy is not null,
            EnteredWrongly = Status == PaymentStatus.Reversed && WasEnteredWrongly,
        },
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    private Decision<IPaymentEvent> HandOver(HandToRail hand, PaymentFacts facts, EventMeta meta) =>
        HandedOverBy is not null ? AlreadyDone<IPaymentEvent>()
        : Status != PaymentStatus.Pending || Stage != PaymentStage.Idle ? IllegalIn("confirmed")
        : facts is { Rail: PaymentRail.Cash or PaymentRail.Bank } or { Direction: PaymentDirection.Repayment }
            ? Refuse(Codes.IllegalState, "The node sends only payments that go to a borrower's phone or wallet.")
        : facts.NeedsChecker && hand.By == facts.By && !hand.IsAlone
            ? Refuse(Codes.Forbidden, "You entered this payment yourself. Another admin has to confirm it.")
        : Accept<IPaymentEvent>(new HandedToRail(meta, Key));

    private Decision<IPaymentEvent> Fail(FailPayment fail, EventMeta meta) => Status switch
    {
        PaymentStatus.Failed => AlreadyDone<IPaymentEvent>(),
        PaymentStatus.Pending when Stage == PaymentStage.Idle =>
            Accept<IPaymentEvent>(new PaymentFailed(meta, Key, fail.Reason)),
        _ => IllegalIn("ended"),
    };

    private Decision<IPaymentEvent> Reverse(ReversePayment reverse, PaymentFacts facts, EventMeta meta)
    {
        // Its sheet or payout may ask again after the command has been forgotten.
        if (Status == PaymentStatus.Reversed
            && Method is ConfirmationMethod.Sheet or ConfirmationMethod.TopUp or ConfirmationMethod.Moved)
            return AlreadyDone<IPaymentEvent>();
        if (Status != PaymentStatus.Confirmed || Stage != PaymentStage.Idle) return IllegalIn("reversed");
        var isByTwo = reverse.ApprovedBy is { } second && second != reverse.By;
        return isByTwo || reverse.IsAlone || reverse.By == ActorId.System
            ? Accept<IPaymentEvent>(new ReversalBegun(meta, Key, reverse.ApprovedBy, reverse.Reason)
            {
                On = reverse.On,
                EnteredWrongly = reverse.EnteredWrongly,
            })
            : Refuse(Codes.Forbidden, $"Reversing {facts.Amount} needs two admins: one who asks for it, and another "
                + $"one who confirms it.");
    }

    private Decision<IPaymentEvent> Reallocate(ReallocatePayment reallocate, PaymentFacts facts, EventMeta meta)
    {
        // Once the funds have given its money back, the loan is about to forget it.
        if (Status == PaymentStatus.Reversed || Stage == PaymentStage.LoanReversal) return AlreadyDone<IPaymentEvent>();
        if (Status != PaymentStatus.Confirmed || Stage != PaymentStage.Idle) return IllegalIn("divided again");
        if (reallocate.Allocation.Total != facts.Amount)
            return Refuse(Codes.Validation, $"The parts of this payment add up to {reallocate.Allocation.Total} "
                + $"instead of {facts.Amount}.") with { Field = "allocation" };
        return Allocation!.IsSame(reallocate.Allocation)
            ? AlreadyDone<IPaymentEvent>()
            : Accept<IPaymentEvent>(new PaymentReallocated(meta, Key, reallocate.Allocation));
    }

    private Payment Applied(IPaymentEvent @event) => @event switch
    {
        PaymentAdded e => this with
        {
            Facts = e.Facts,
            OrderedOn = e.Facts.On,
            IsDated = e.IsDated,
            TopUp = e.TopUp,
            AwaitsDate = e.AwaitsDate,
            Stage = PaymentStage.LoanCheck,
            Began = e.Meta.CommandId,
            AddedAt = e.Meta.At,
            Code = e.CodeHash is null ? null : new PaymentCode(e.CodeHash, e.CodeExpiresAt!.Value),
        },
        StepTaken e => this with
        {
            Stage = e.Stage,
            HasHeldLoan = HasHeldLoan || e.Stage == PaymentStage.LoanHold,
            Allocation = e.Allocation ?? Allocation,
            OutstandingAfter = e.OutstandingAfter ?? OutstandingAfter,
            EarliestOn = e.EarliestOn ?? EarliestOn,
            Refinanced = Stage == PaymentStage.SettlementCheck ? e.Refinanced : Refinanced,
        },
        PaymentRefused =>
            this with { Status = PaymentStatus.Failed, Stage = PaymentProcess.AfterFailure(this), Code = null },
        PaymentDated e => this with { AwaitsDate = false, Facts = Facts! with { On = e.On }, OrderedOn = e.On },
        HandedToRail e => this with { HandedOverBy = e.Meta.By },
        CodeRejected => this with { WrongCodes = WrongCodes + 1 },
        PaymentExpired =>
            this with { Status = PaymentStatus.Expired, Stage = PaymentProcess.AfterFailure(this), Code = null },
        PaymentFailed =>
            this with { Status = PaymentStatus.Failed, Stage = PaymentProcess.AfterFailure(this), Code = null },
        ConfirmationBegun e => this with
        {
            ConfirmedBy = HandedOverBy ?? e.ConfirmedBy,
            Method = e.Method,
            Proof = e.Proof,
            Began = e.Meta.CommandId,
            Facts = Facts! with
            {
                On = e.On ?? Facts.On,
                TransferTotal = e.TransferTotal ?? Facts.TransferTotal,
                IsFromOffice = e.IsFromOffice,
                BankAccount = e.BankAccount ?? Facts.BankAccount,
            },
            Stage = Facts.Settles is not null ? PaymentStage.SettlementCheck
                : Facts is { Move: not null, Direction: PaymentDirection.Repayment } ? PaymentStage.SourceEntry
                : e.Proof is null && Facts.Reentry is null ? PaymentStage.LoanEntry
                : PaymentStage.ProofClaim,
        },
        ConfirmationRefused => this with
        {
            ConfirmedBy = null,
            Method = null,
            Proof = null,
            Stage = PaymentStage.Idle,
            Facts = Facts!.Proof is null
                ? Facts with { On = OrderedOn, TransferTotal = null, BankAccount = null }
                : Facts with { On = OrderedOn },
        },
        PaymentConfirmed => this with { Status = PaymentStatus.Confirmed, Stage = PaymentStage.Idle, Code = null },
        PaymentReallocated e => this with
        {
            Allocation = e.Allocation, Reallocations = Reallocations + 1, Stage = PaymentStage.FundsReallocation,
        },
        ReversalBegun e => this with
        {
            Began = e.Meta.CommandId,
            ReversalReason = e.Reason,
            ReversalOn = e.On,
            WasEnteredWrongly = e.EnteredWrongly,
            Reversals = Reversals + 1,
            Stage = PaymentSteps.Of(Facts!).Reversal[0].Stage,
        },
        ReversalRefused => this with { ReversalReason = null, Stage = PaymentStage.Idle },
        PaymentReversed => this with { Status = PaymentStatus.Reversed, Stage = PaymentStage.Idle },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    internal Refusal IllegalIn(string done) => Stage == PaymentStage.Idle
        ? Refuse(Codes.IllegalState, $"A payment that is {Status.ToString().ToUpperInvariant()} cannot be {done}.")
        : Refuse(Codes.IllegalState, $"This payment is still being processed and cannot be {done} yet. Try again in a "
            + $"moment.") with { Retryable = true };
}

/// <summary>The hash of a one-time code and its last moment.</summary>
public sealed record PaymentCode(string Hash, DateTimeOffset ExpiresAt);
