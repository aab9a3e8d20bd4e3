using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Rails;

/// <summary>How a payment stands on a watched rail. Tables store its number.</summary>
[JsonConverter(typeof(CodeEnumConverter<SightState>))]
public enum SightState
{
    Confirming,
    Confirmed,
    Gone,

    /// <summary>The rail was read again, and did not mention it.</summary>
    Missing,
}

/// <summary>What tokens count as in a project's currency.</summary>
public sealed record ArrivalValue(Money Amount, ExchangeRate Rate);

/// <summary>The repayment or the capital that watched money is to be.</summary>
/// <param name="For">Its loan or source.</param>
/// <param name="Value">That of an earlier booking in this currency is kept instead.</param>
/// <param name="On">The business date.</param>
/// <param name="ValueDate">From which day it counts.</param>
/// <param name="Capital">Null for a repayment.</param>
public sealed record ArrivalBooking(
    PlacePurpose For, ArrivalValue Value, DateOnly On, DateOnly ValueDate, CapitalUse? Capital);

/// <summary>What <see cref="FundingCommands.Fund"/> must be told of the contract and the project's loans.</summary>
public sealed record CapitalUse(string? InvestorRef, string? ContractHash, AgreedCapital? Agreed, LoanSums? Loans);

/// <summary>One admin wants dismissed or doubtful money booked. A second one must ask for the same.</summary>
/// <param name="By">ID of the first admin.</param>
/// <param name="For">What the money is to count for.</param>
public sealed record BookingWish(ActorId By, PlacePurpose For);

/// <summary>Commands to an arrival on a watched rail, beside those to unbook, dismiss and leave it unmatched.</summary>
public static class SightCommands
{
    /// <summary>How it stands now. The same again changes nothing.</summary>
    public sealed record Sight(
        EntityId EntityId, CommandId CommandId, ActorId By, ArrivalFacts Facts, SightState State) : IArrivalCommand;

    /// <summary>Answered when it is booked or refused, or waits for a second admin.</summary>
    public sealed record Book(EntityId EntityId, CommandId CommandId, ActorId By, ArrivalBooking Booking)
        : IArrivalCommand
    {
        /// <summary>True if the approval policy lets one admin do both parts.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsAlone { get; init; }

        /// <summary>True if two admins must ask for it, although it was not dismissed.</summary>
        public bool NeedsSecond { get; init; }
    }
}

public static class SightEvents
{
    public sealed record ArrivalSighted(EventMeta Meta, ArrivalFacts Facts, SightState State) : IArrivalEvent;

    public sealed record BookingWished(EventMeta Meta, PlacePurpose For) : IArrivalEvent;

    public sealed record BookingBegun(EventMeta Meta, ArrivalBooking Booking) : IArrivalEvent;
}
