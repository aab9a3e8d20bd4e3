using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>How large and how long a loan is.</summary>
/// <param name="Amount">Amount of the loan.</param>
/// <param name="Duration">Number of instalment periods.</param>
public sealed record LoanSize(Money Amount, int Duration);

/// <summary>What the organization has found for a vote in favour.</summary>
/// <param name="Needed">How many votes approve the loan.</param>
/// <param name="Counted">The voters who count as separate people now, also the one who votes.</param>
public sealed record Tally(int Needed, ImmutableArray<ActorId> Counted);

/// <summary>A voter's newest vote on the offer that stands.</summary>
public sealed record Ballot(ActorId By, DateTimeOffset At, bool IsFor);

public static partial class LoanEvents
{
    /// <summary>A draft has another amount or duration, and earlier votes are void.</summary>
    public sealed record OfferChanged(EventMeta Meta, LoanKey LoanKey, DateOnly On, Money Amount, int Duration)
        : ILoanEvent;

    /// <summary>It replaces an earlier vote of the same account.</summary>
    public sealed record VoteCast(EventMeta Meta, LoanKey LoanKey, DateOnly On, bool IsFor, LoanSize Offer) : ILoanEvent
    {
        /// <summary>Sealed; null if none was given.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? Reason { get; init; }

        /// <summary>Null for a vote against.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public Tally? Tally { get; init; }
    }
}
