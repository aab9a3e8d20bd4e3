using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Features.Loans;

/// <summary>What the office has decided about one application.</summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Asked">What the borrower applied for.</param>
/// <param name="Offer">What was approved, or voted on last.</param>
/// <param name="Outcome">What came of it.</param>
/// <param name="Votes">All votes, oldest first.</param>
internal sealed record Minute(
    LoanKey LoanKey, LoanSize Asked, LoanSize Offer, DecisionOutcome Outcome, ImmutableArray<LoanVote> Votes)
{
    /// <summary>ID of the account that declined it, or gave the last approval; otherwise null.</summary>
    public ActorId? DecidedBy { get; init; }

    /// <summary>Why it was declined; otherwise null, and once the borrower is erased.</summary>
    public string? Reason { get; init; }

    /// <summary>The events of some loans that minutes are made of, oldest first.</summary>
    internal static ILookup<LoanKey, ILoanEvent> EventsOf(Call call, IEnumerable<LoanKey> keys)
    {
        var types = LoanWire.Types.Where(wire => Kinds.Contains(wire.Type)).ToList();
        return keys.Chunk(1_000).SelectMany(some => call.Node.Journal.ReadSome([.. some.Select(call.IdOf)], types))
            .Select(stored => (ILoanEvent)stored.Event).ToLookup(one => one.LoanKey);
    }

    internal static async Task<Minute> OfAsync(Call call, List<ILoanEvent> events)
    {
        var applied = events.OfType<LoanApplied>().Single();
        var asked = new LoanSize(applied.Amount, applied.Duration);
        var offer = events.OfType<OfferChanged>().LastOrDefault() is { } last ? new(last.Amount, last.Duration) : asked;
        var counted = events.OfType<VoteCast>().LastOrDefault(vote => vote.IsFor)?.Tally!.Counted ?? [];
        var votes = await VotesInAsync(call, events, counted);
        var minute = new Minute(applied.LoanKey, asked, offer, DecisionOutcome.Waiting, votes);
        return events.Find(one => one is LoanApproved or LoanCancelled) switch
        {
            LoanApproved => minute with
            {
                Outcome = DecisionOutcome.Approved,
                DecidedBy = events.OfType<ApprovalBegun>().Last().Meta.By,
            },
            LoanCancelled { Cause: CancelCause.Declined } declined => minute with
            {
                Outcome = DecisionOutcome.Declined,
                DecidedBy = declined.Meta.By,
                Reason = await ReasonAsync(call, declined.Reason),
            },
            LoanCancelled => minute with { Outcome = DecisionOutcome.Ended },
            _ => minute,
        };
    }

    internal static async Task<ImmutableArray<LoanVote>> VotesInAsync(
        Call call, List<ILoanEvent> events, ImmutableArray<ActorId> counted)
    {
        var votes = new List<LoanVote>();
        foreach (var (place, happened) in events.Index())
            if (happened is VoteCast { Meta.By: var voter } vote)
            {
                var isReplaced = events.Skip(place + 1)
                    .Any(later => later is OfferChanged || (later is VoteCast && later.Meta.By == voter));
                var standing = isReplaced ? VoteStanding.Replaced
                    : !vote.IsFor || counted.Contains(voter) ? VoteStanding.Counts
                    : VoteStanding.NotCounted;
                votes.Add(new(voter, vote.On, vote.IsFor, vote.Offer, standing, await ReasonAsync(call, vote.Reason)));
            }
        return [.. votes];
    }

    private static async Task<string?> ReasonAsync(Call call, string? box) =>
        box is not null && BorrowerTexts.IsSealed(box) && call.Caller.KnowsPeople
            ? await call.Get<BorrowerTexts>().OpenedAsync(call.Tenant, box)
            : null;

    private static readonly Type[] Kinds =
    [
        typeof(LoanApplied), typeof(OfferChanged), typeof(VoteCast), typeof(ApprovalBegun), typeof(LoanApproved),
        typeof(LoanCancelled),
    ];
}

/// <summary>A vote on an application.</summary>
/// <param name="VoterId">ID of the voter's account.</param>
/// <param name="On">The business date.</param>
/// <param name="IsFor">False for a vote against.</param>
/// <param name="Offer">What it was about.</param>
/// <param name="Standing">Whether it counts.</param>
/// <param name="Reason">Null if none was given, once the borrower is erased, and for keys without READ_PEOPLE.</param>
internal sealed record LoanVote(
    ActorId VoterId, DateOnly On, bool IsFor, LoanSize Offer, VoteStanding Standing, string? Reason);

/// <summary>Whether a vote counts.</summary>
[JsonConverter(typeof(CodeEnumConverter<VoteStanding>))]
internal enum VoteStanding
{
    /// <summary>It counts.</summary>
    Counts,

    /// <summary>The offer was changed afterwards, or the voter has voted again.</summary>
    Replaced,

    /// <summary>The voter is blocked or no longer named, or one person may be behind this vote and another.</summary>
    NotCounted,
}

/// <summary>What came of an application.</summary>
[JsonConverter(typeof(CodeEnumConverter<DecisionOutcome>))]
internal enum DecisionOutcome
{
    /// <summary>It has too few votes.</summary>
    Waiting,

    /// <summary>It was approved.</summary>
    Approved,

    /// <summary>An admin declined it.</summary>
    Declined,

    /// <summary>It was cancelled or expired before a decision.</summary>
    Ended,
}
