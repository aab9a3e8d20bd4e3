using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Rails.ArrivalCommands;
using static Growr.Actors.Rails.ArrivalEvents;
using static Growr.Actors.Rails.ArrivalStatus;

namespace Growr.Actors.Rails;

/// <summary>
/// One payment from outside, known by its provider and proof, so that it is booked once however often it is reported.
/// Each booking is a repayment with a key of its own; one that was taken back frees the proof for the next.
/// </summary>
public sealed record Arrival(EntityId Id) : IAggregate<Arrival, IArrivalCommand, IArrivalEvent>
{
    /// <summary>Providers do not tell of payments that they take back, which they mostly do within hours.</summary>
    public static readonly TimeSpan AskedAgainAfter = TimeSpan.FromDays(1);

    /// <inheritdoc cref="ArrivalProcess.TakenBack"/>
    public const string TakenBackReason = ArrivalProcess.TakenBack;

    public ArrivalFacts? Facts { get; init; }
    public bool IsProven { get; init; }

    /// <summary>When the provider is asked about it once more; null once it has answered that.</summary>
    public DateTimeOffset? AskAgainAt { get; init; }

    /// <summary>Whether a repayment that it has not made has its proof.</summary>
    public bool IsEnteredByHand { get; init; }
    public ArrivalStatus Status { get; init; }
    public DateTimeOffset Since { get; init; }
    public ArrivalDoubt? Doubt { get; init; }
    public LoanKey? LoanKey { get; init; }
    public ArrivalUse? Use { get; init; }
    public ArrivalCleanUp CleanUp { get; init; }

    /// <summary>Counts bookings, also refused ones.</summary>
    public int Round { get; init; }
    public int Returns { get; init; }
    public long Version { get; init; }

    /// <summary>How its rail last showed it; null for mobile money. See <see cref="SightRules"/>.</summary>
    public SightState? Sight { get; init; }

    /// <summary>What it was before it lost its confirmations, if that was for people to decide.</summary>
    public (ArrivalStatus Status, ArrivalDoubt? Doubt)? Left { get; init; }

    public ArrivalBooking? LastBooking { get; init; }

    public BookingWish? Wish { get; init; }

    /// <summary>What loans have of it as parts, in place of a repayment of its own; null for nothing.</summary>
    public Money? Divided { get; init; }

    internal TokenValue? Token => LastBooking is { } last ? new(Facts!.Token!, last.Value.Rate, Facts.Place!) : null;

    public ProcessStep? PendingStep => ArrivalProcess.Next(this);

    internal PaymentKey Payment => new($"a{Id.Key}.{Round}");

    public static EntityId IdOf(TenantId tenant, string provider, string proof) => EntityId.Of(
        tenant, EntityKinds.Arrivals, Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{provider}:{Reference.Canonical(proof)}")))[..KeyLength]);

    /// <summary>The arrival that has made a payment; null for other payments.</summary>
    public static EntityId? Behind(EntityId payment) => payment.Key.Split('.') is [['a', .. var key], _]
        && key.Length == KeyLength
            ? payment with { Kind = EntityKinds.Arrivals, Key = key }
            : null;

    /// <summary>The same for an entry of capital.</summary>
    public static EntityId? Behind(TenantId tenant, FundingKey entry) =>
        Behind(new(tenant, EntityKinds.Funding, entry.Value));

    public static Arrival Empty(EntityId id) => new(id);

    public Decision<IArrivalEvent> Decide(IArrivalCommand command, EventMeta meta) => command switch
    {
        Report report when Facts is null => Then(new ArrivalSeen(meta, report.Facts, report.Trust)),
        SightCommands.Sight when Facts is null => SightRules.Decide(this, command, meta),
        _ when Facts is null => Refuse(Codes.NotFound, "No such payment."),
        // A list of the provider has a payment also after it was taken back.
        Report report => report.Trust == ReportTrust.Proven && WantsCheck && PendingStep is null
            ? Then(new ArrivalChecked(meta, report.Facts.Amount))
            : Nothing,
        _ when PendingStep is not null =>
            Refuse(Codes.IllegalState, "This money is being processed. Try again in a moment.")
                with
            { Retryable = true },
        NoteParts parts => parts.Sum != Divided && (Status is Unmatched or Dismissed || Divided is not null)
            ? Then(new ArrivalDivided(meta, parts.Sum))
            : Nothing,
        _ when Sight is not null => SightRules.Decide(this, command, meta),
        HearOfCheck heard => Hear(heard, meta),
        HearOfReturn { Outcome: RailOutcome.Done or RailOutcome.Reversed } => TakeBack(meta),
        HearOfReturn heard => Status == Returning && heard.Outcome is RailOutcome.Failed or RailOutcome.Refused
            ? Then(new ArrivalUnmatched(meta, ArrivalDoubt.NotReturned, LoanKey))
            : Nothing,
        LeaveUnmatched left => Status == Seen ? Then(new ArrivalUnmatched(meta, left.Doubt, left.Likely)) : Nothing,
        Unbook undone => Status == Booked && undone.PaymentKey == Payment
            ? Then(Doubt == ArrivalDoubt.StillCounted ? new ArrivalTakenBack(meta)
                : new ArrivalUnmatched(meta, ArrivalDoubt.RepaymentReversed, LoanKey))
            : Nothing,
        Assign assign when (assign.By == ActorId.System ? Status == Seen : Status is Unmatched or Dismissed) =>
            Then(assign.IsEnteredAlike
                ? new ArrivalUnmatched(meta, ArrivalDoubt.EnteredAlike, assign.Use.LoanKey)
                : new ArrivalAssigned(meta, assign.Use)),
        OrderReturn when Status is Unmatched or Dismissed => Then(new ReturnOrdered(meta)),
        Dismiss dismiss when Doubt is not null || (Status == Returning && meta.At >= Since + AskedAgainAfter) =>
            Then(new ArrivalDismissed(meta, dismiss.Reason)),
        _ => Refuse(Codes.IllegalState, "This money does not wait for a decision. Read the list again."),
    };

    public Arrival Apply(IArrivalEvent @event)
    {
        var after = Applied(@event);
        var hasMoved = after.Status != Status || Facts is null;
        return after with { Version = Version + 1, Since = hasMoved ? @event.Meta.At : Since };
    }

    public Decision<IArrivalEvent> Settle(object reply, EventMeta meta) => ArrivalProcess.Settle(this, reply, meta);

    public IWire Answer(IEntityQuery query) =>
        query is not GetArrival ? new Replies.NotUnderstood(Id, query.GetType().Name)
        : Facts is null ? new Replies.Absent(Id)
        : new ArrivalView(
            Id.Key, Facts, Status, Since, Doubt, LoanKey, Status == Booked && Divided is null ? Payment : null,
            Returns, AskAgainAt)
        {
            Divided = Divided,
            Booking = LastBooking,
            Wish = Wish,
            IsLeftToPeople = Left is { } left && !WaitsForPrice(left.Doubt),
        };

    /// <summary>Whether money with this doubt is looked at again without an admin.</summary>
    public static bool WaitsForPrice(ArrivalDoubt? doubt) => doubt is ArrivalDoubt.NoRate or ArrivalDoubt.UnpricedToken;

    private bool WantsCheck => Status == Unchecked || (Status == Unmatched && Doubt == ArrivalDoubt.NotConfirmed);

    private Decision<IArrivalEvent> Hear(HearOfCheck heard, EventMeta meta) => (heard.Outcome, Status) switch
    {
        (RailOutcome.Reversed, _) => TakeBack(meta),
        (RailOutcome.Done, _) when WantsCheck && heard.Amount is { IsPositive: true } amount =>
            Then(new ArrivalChecked(meta, amount)),
        // It may be an old answer that was overtaken, so a person looks at it.
        (RailOutcome.Done, TakenBack) => Then(new ArrivalUnmatched(meta, ArrivalDoubt.CameAgain, LoanKey)),
        (RailOutcome.NotFound or RailOutcome.Failed, Unchecked) =>
            Then(new ArrivalUnmatched(meta, ArrivalDoubt.NotConfirmed, null)),
        (var outcome, Booked) when !IsProven && Doubt is null && (outcome is RailOutcome.NotFound or RailOutcome.Failed
            || (outcome == RailOutcome.Done && heard.Amount is { } amount && amount != Facts!.Amount)) =>
            Then(new ArrivalBooked(meta, ArrivalDoubt.NotConfirmed)),
        (RailOutcome.Done or RailOutcome.NotFound or RailOutcome.Failed, _) when meta.At >= AskAgainAt =>
            Then(new ArrivalAskedAgain(meta)),
        _ => Nothing,
    };

    private Decision<IArrivalEvent> TakeBack(EventMeta meta) =>
        Status == TakenBack ? Nothing : Then(new ArrivalTakenBack(meta));

    private Arrival Applied(IArrivalEvent @event) => @event switch
    {
        ArrivalSeen e => this with
        {
            Facts = e.Facts,
            AskAgainAt = e.Meta.At + AskedAgainAfter,
            IsProven = e.Trust == ReportTrust.Proven,
            Status = e.Trust == ReportTrust.ToCheck ? Unchecked : Seen,
        },
        ArrivalChecked e => Moved(Seen) with { Facts = Facts! with { Amount = e.Amount }, IsProven = true },
        ArrivalAssigned e => Moved(Booking) with { Use = e.Use, LoanKey = e.Use.LoanKey, Round = Round + 1 },
        SightEvents.ArrivalSighted e => SightRules.Apply(this, e),
        SightEvents.BookingWished e => this with { Wish = new(e.Meta.By, e.For) },
        SightEvents.BookingBegun { Booking: var next } => Moved(Booking) with
        {
            LastBooking = next,
            Use = next.For.LoanKey is { } loan ? new(loan, next.For.ProjectKey, next.On, next.ValueDate) : null,
            LoanKey = next.For.LoanKey,
            Round = Round + 1,
        },
        ArrivalAskedAgain => this with { AskAgainAt = null },
        ArrivalBooked e =>
            this with { Status = Booked, Doubt = e.Doubt, CleanUp = ArrivalCleanUp.None, IsEnteredByHand = false },
        ArrivalUnmatched e => Moved(Unmatched) with
        {
            Doubt = e.Doubt,
            LoanKey = e.Likely,
            IsEnteredByHand = e.Doubt is ArrivalDoubt.ReferenceUsed or ArrivalDoubt.EnteredAlike,
        },
        ArrivalDivided e when Status == TakenBack => this with { Divided = e.Sum },
        ArrivalDivided e when Status is Confirming or Gone && WithParts(e.Sum) is var confirmed => this with
        {
            Divided = e.Sum,
            Doubt = e.Sum is null ? null : Doubt,
            Left = (confirmed.Status, confirmed.Doubt),
        },
        ArrivalDivided e => WithParts(e.Sum),
        ArrivalCleaned e => this with { CleanUp = e.Next },
        ReturnOrdered => Moved(Returning) with { Returns = Returns + 1, IsEnteredByHand = false },
        ArrivalTakenBack =>
            Moved(TakenBack) with { Doubt = IsEnteredByHand ? ArrivalDoubt.StillCounted : null, AskAgainAt = null },
        ArrivalDismissed => Status is Booked or TakenBack or Confirming or Gone
            ? this with { Doubt = null, IsProven = true }
            : Moved(Dismissed),
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private Arrival WithParts(Money? parts) => this with
    {
        Divided = parts,
        IsEnteredByHand = false,
        Wish = null,
        Status = parts == Facts!.Amount ? Booked : Unmatched,
        Doubt = parts is not { } sum ? ArrivalDoubt.RepaymentReversed
            : sum < Facts.Amount ? ArrivalDoubt.PartlyDivided
            : sum > Facts.Amount ? ArrivalDoubt.PartsTooLarge
            : null,
    };

    /// <summary>A repayment that is left behind may count, or hold the proof.</summary>
    private Arrival Moved(ArrivalStatus to) => this with
    {
        Status = to,
        Wish = null,
        Doubt = null,
        CleanUp = Status is Booking or Booked ? ArrivalCleanUp.Look : ArrivalCleanUp.None,
    };

    private static Decision<IArrivalEvent> Then(IArrivalEvent @event) => Accept(@event);

    private static Decision<IArrivalEvent> Nothing => AlreadyDone<IArrivalEvent>();

    private const int KeyLength = 32;
}
