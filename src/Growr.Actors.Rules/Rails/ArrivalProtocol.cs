using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Rails;

/// <summary>Where money stands that a provider has reported.</summary>
[JsonConverter(typeof(CodeEnumConverter<ArrivalStatus>))]
public enum ArrivalStatus
{
    /// <summary>The provider is asked whether the report is true, because the amount is large or the report late.
    /// </summary>
    Unchecked,

    /// <summary>The node is looking for its loan.</summary>
    Seen,

    /// <summary>It is being entered in a loan.</summary>
    Booking,

    /// <summary>It is entered as a repayment, or as capital.</summary>
    Booked,

    /// <summary>It waits for an admin.</summary>
    Unmatched,

    /// <summary>The provider is asked to give it back to its payer.</summary>
    Returning,

    /// <summary>The provider has taken it back, and it counts for no loan.</summary>
    TakenBack,

    /// <summary>An admin has said that it is not to be booked.</summary>
    Dismissed,

    /// <summary>It is on a chain, and does not count until it has its confirmations.</summary>
    Confirming,

    /// <summary>It was replaced or dropped on its chain, and does not count.</summary>
    Gone,
}

/// <summary>Why money that has arrived needs an admin.</summary>
[JsonConverter(typeof(CodeEnumConverter<ArrivalDoubt>))]
public enum ArrivalDoubt
{
    /// <summary>Neither what was typed nor the payer's number leads to a borrower.</summary>
    UnknownPayer,

    /// <summary>The borrower has no loan that is being repaid.</summary>
    NoOpenLoan,

    /// <summary>The borrower has several loans, and no code was typed.</summary>
    SeveralLoans,

    /// <summary>The code had expired, and the money is not from the borrower's phone.</summary>
    ExpiredCode,

    /// <summary>The provider has not confirmed its report, which may be forged.</summary>
    NotConfirmed,

    /// <summary>Another payment has the same reference: somebody may have entered this one by hand.</summary>
    ReferenceUsed,

    /// <summary>The loan cannot take it, such as money from before its payout.</summary>
    RefusedByLoan,

    /// <summary>Admins have reversed its repayment.</summary>
    RepaymentReversed,

    /// <summary>The provider has not given it back to its payer.</summary>
    NotReturned,

    /// <summary>The provider has taken it back, but a repayment with its reference still counts.</summary>
    StillCounted,

    /// <summary>The provider had taken it back, and now says that it stands.</summary>
    CameAgain,

    /// <summary>What was typed as the account may mean something else than the likely loan, such as shares.</summary>
    UnclearAccount,

    /// <summary>There is no exchange rate. It is booked by itself when there is one.</summary>
    NoRate,

    /// <summary>It went to an address or invoice that no payer had been given, as far as the node knows.</summary>
    UnknownPlace,

    /// <summary>It went to an address that investors share, and its amount does not say whose it is.</summary>
    UnknownInvestor,

    /// <summary>It is not the token that was asked for. It may be gas that the office has sent.</summary>
    OtherToken,

    /// <summary>It came from one of the organization's own addresses.</summary>
    OwnTransfer,

    /// <summary>The wallet or chain does not show for sure that it is a payment.</summary>
    UnsurePayment,

    /// <summary>Somebody has entered about this amount by hand at about this time.</summary>
    EnteredAlike,

    /// <summary>An admin has taken its entry of capital back.</summary>
    CapitalReverted,

    /// <summary>It is divided among loans, and a rest is left.</summary>
    PartlyDivided,

    /// <summary>The parts that were entered for it add up to more than its amount.</summary>
    PartsTooLarge,

    /// <summary>Its token was worth clearly less than a dollar. Two admins can still post it as dollars.</summary>
    LostPeg,

    /// <summary>
    /// No source has the price of its dollar token. It is booked by itself when one has, or when admins enter a rate.
    /// </summary>
    UnpricedToken,
}

/// <summary>What a provider has reported. Who paid is kept elsewhere, because events are never erased.</summary>
/// <param name="Provider">Name of the provider, such as MPESA.</param>
/// <param name="Proof">The provider's ID of the payment.</param>
/// <param name="Amount">The amount.</param>
/// <param name="At">When the money moved.</param>
/// <param name="Code">The payment code that came with it; null if none did.</param>
/// <param name="Ticket">The provider's ID of the prompt by which it came; null if it came by none.</param>
public sealed record ArrivalFacts(
    string Provider, string Proof, Money Amount, DateTimeOffset At, string? Code, string? Ticket)
{
    /// <summary>Null for mobile money.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PaymentRail? Rail { get; init; }

    /// <summary>On a watched rail: the address, or the hash of the invoice.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Place { get; init; }

    /// <summary>On a watched rail: what came. The amount is then its worth in satoshis or dollars.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TokenAmount? Token { get; init; }
}

/// <summary>How far a report is believed.</summary>
[JsonConverter(typeof(CodeEnumConverter<ReportTrust>))]
public enum ReportTrust
{
    /// <summary>Not until the provider was asked.</summary>
    ToCheck,

    /// <summary>It came to the secret address, and is small enough for that to do.</summary>
    Believed,

    /// <summary>It is the provider's answer to a question.</summary>
    Proven,
}

/// <summary>The repayment that an arrival is to be.</summary>
/// <param name="LoanKey">The loan.</param>
/// <param name="ProjectKey">Its project.</param>
/// <param name="On">The business date.</param>
/// <param name="ValueDate">From which day it counts.</param>
public sealed record ArrivalUse(LoanKey LoanKey, ProjectKey ProjectKey, DateOnly On, DateOnly ValueDate)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Guarantee { get; init; }
}

/// <summary>What an arrival does about a repayment of its own that is not to count.</summary>
[JsonConverter(typeof(CodeEnumConverter<ArrivalCleanUp>))]
public enum ArrivalCleanUp
{
    None,
    Look,
    Reverse,
    Release,
}

public interface IArrivalCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/arrivals/hash</c>. News may come twice and in any order.</summary>
public static class ArrivalCommands
{
    public sealed record Report(
        EntityId EntityId, CommandId CommandId, ActorId By, ArrivalFacts Facts, ReportTrust Trust) : IArrivalCommand;

    /// <summary>The provider's answer to whether the payment stands.</summary>
    public sealed record HearOfCheck(
        EntityId EntityId, CommandId CommandId, ActorId By, RailOutcome Outcome, Money? Amount) : IArrivalCommand;

    public sealed record HearOfReturn(EntityId EntityId, CommandId CommandId, ActorId By, RailOutcome Outcome)
        : IArrivalCommand;

    /// <summary>The node for what it has matched, an admin for the rest. Answered when it is booked or refused.
    /// </summary>
    public sealed record Assign(EntityId EntityId, CommandId CommandId, ActorId By, ArrivalUse Use) : IArrivalCommand
    {
        /// <summary>True if it may have been entered by hand, so that it stays unmatched.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsEnteredAlike { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { Use = Use with { On = default }, IsEnteredAlike = false };
    }

    /// <summary>The node has found no loan, or only a likely one.</summary>
    public sealed record LeaveUnmatched(
        EntityId EntityId, CommandId CommandId, ActorId By, ArrivalDoubt Doubt, LoanKey? Likely) : IArrivalCommand;

    /// <summary>Admins have reversed this repayment.</summary>
    public sealed record Unbook(EntityId EntityId, CommandId CommandId, ActorId By, PaymentKey PaymentKey)
        : IArrivalCommand;

    /// <summary>What loans have of it as parts of a transfer; null for nothing.</summary>
    public sealed record NoteParts(EntityId EntityId, CommandId CommandId, ActorId By, Money? Sum) : IArrivalCommand;

    public sealed record OrderReturn(EntityId EntityId, CommandId CommandId, ActorId By) : IArrivalCommand;

    /// <summary>Ends the doubt, and leaves the money as it is: booked or not.</summary>
    public sealed record Dismiss(EntityId EntityId, CommandId CommandId, ActorId By, string Reason) : IArrivalCommand;
}

public interface IArrivalEvent : IDomainEvent;

public static class ArrivalEvents
{
    public sealed record ArrivalSeen(EventMeta Meta, ArrivalFacts Facts, ReportTrust Trust) : IArrivalEvent;

    /// <summary>The amount is the provider's answer, whatever was reported.</summary>
    public sealed record ArrivalChecked(EventMeta Meta, Money Amount) : IArrivalEvent;

    public sealed record ArrivalAskedAgain(EventMeta Meta) : IArrivalEvent;

    public sealed record ArrivalAssigned(EventMeta Meta, ArrivalUse Use) : IArrivalEvent;

    public sealed record ArrivalBooked(EventMeta Meta, ArrivalDoubt? Doubt) : IArrivalEvent;

    public sealed record ArrivalUnmatched(EventMeta Meta, ArrivalDoubt Doubt, LoanKey? Likely) : IArrivalEvent;

    public sealed record ArrivalCleaned(EventMeta Meta, ArrivalCleanUp Next) : IArrivalEvent;

    public sealed record ReturnOrdered(EventMeta Meta) : IArrivalEvent;

    public sealed record ArrivalTakenBack(EventMeta Meta) : IArrivalEvent;

    public sealed record ArrivalDismissed(EventMeta Meta, string Reason) : IArrivalEvent;

    public sealed record ArrivalDivided(EventMeta Meta, Money? Sum) : IArrivalEvent;
}

/// <summary>Answered with <see cref="ArrivalView"/> or <see cref="Replies.Absent"/>.</summary>
public sealed record GetArrival(EntityId EntityId) : IEntityQuery;

/// <param name="Key">Of the entity.</param>
/// <param name="Facts">As reported.</param>
/// <param name="Status">Where it stands.</param>
/// <param name="Since">From when.</param>
/// <param name="Doubt">Why it needs an admin; null if it needs none.</param>
/// <param name="LoanKey">Its loan, or a likely one.</param>
/// <param name="PaymentKey">Its repayment or entry of capital, while it is booked.</param>
/// <param name="Returns">How often a return was ordered.</param>
/// <param name="AskAgainAt">See <see cref="Arrival.AskAgainAt"/>.</param>
public sealed record ArrivalView(
    string Key, ArrivalFacts Facts, ArrivalStatus Status, DateTimeOffset Since, ArrivalDoubt? Doubt, LoanKey? LoanKey,
    PaymentKey? PaymentKey, int Returns, DateTimeOffset? AskAgainAt) : IWire
{
    /// <summary>Of watched money: its last booking, also one that was refused or taken back.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ArrivalBooking? Booking { get; init; }

    /// <summary>Null unless it waits for a second admin.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BookingWish? Wish { get; init; }

    /// <summary>Whether it was unmatched or dismissed when it lost its confirmations.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLeftToPeople { get; init; }

    /// <inheritdoc cref="Arrival.Divided"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Divided { get; init; }

    /// <summary>Whether people may enter or change parts of it.</summary>
    public bool TakesParts() => Status is ArrivalStatus.Unmatched or ArrivalStatus.Dismissed
        ? Doubt != ArrivalDoubt.NotConfirmed
        : Status == ArrivalStatus.Booked && Divided is not null;
}
