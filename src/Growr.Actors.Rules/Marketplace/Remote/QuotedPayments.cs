using System.Collections.Immutable;
using System.Numerics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Actors.Marketplace.Remote;

/// <summary>
/// What a lender's signed quotes promise for the payments that have a receipt. It reads the round's statements, oldest
/// first. A payment takes the quote for exactly its tokens, or else the last one before it, and a quote holds once.
/// </summary>
/// <remarks>Quotes are part of the signed statements, so that a fund can prove what it was promised.</remarks>
/// <param name="Round">The intent that was paid.</param>
/// <param name="Unseen">The proofs that no statement has shown yet.</param>
public sealed record QuotedPayments(IntentId Round, ImmutableSortedSet<string> Unseen)
{
    private ImmutableList<StatedQuote> Open { get; init; } = [];

    private StatedQuote? Last { get; init; }

    private ImmutableList<(string Proof, Money Amount)> Promised { get; init; } = [];

    public static QuotedPayments Of(Statement now)
    {
        var round = now.Current().Id;
        var counted = now.Entries.Where(entry =>
            entry.IntentId == round && entry is { Status: FundingRowStatus.Confirmed, Receipt: not null });
        return new(round, counted.Select(ProofOf).ToImmutableSortedSet(StringComparer.Ordinal));
    }

    public QuotedPayments After(Statement statement)
    {
        if (statement.Intents.FirstOrDefault(one => one.Id == Round) is not { } intent)
            return this;
        var seen = (intent.Payments ?? []).ToLookup(one => Reference.Canonical(one.Proof), one => one.Token);
        var entered = statement.Entries.Select(ProofOf).ToHashSet();
        var next = Unseen.Where(proof => seen.Contains(proof) || entered.Contains(proof))
            .Aggregate(this, (before, proof) => before.Paying(proof, seen[proof].FirstOrDefault()));
        return intent.Quote is { } quote && quote != next.Last && quote.Token.Count() > 0
            ? next with { Open = next.Open.Add(quote), Last = quote }
            : next;
    }

    /// <summary>Whether a payment counts for less than its quote. The lender may do that only to a late one.</summary>
    public bool AreShortIn(Statement now) => Promised.Exists(promise => promise.Amount > now.Sum(entry =>
        entry is { PaymentType: FundingDirection.Incoming, Status: not FundingRowStatus.Reverted }
        && ProofOf(entry) == promise.Proof));

    // A lender that does not say how many tokens came is held to the whole quote.
    private QuotedPayments Paying(string proof, TokenAmount? paid)
    {
        var next = this with { Unseen = Unseen.Remove(proof), Last = null };
        var exact = Open.Where(one => one.Token.ToDecimalString() == paid?.ToDecimalString()).MaxBy(one => one.Amount);
        return (exact ?? Last) is not { } quote ? next : next with
        {
            Open = Open.RemoveAll(one => one == quote),
            Promised = Promised.Add((proof, WorthOf(paid ?? quote.Token, quote))),
        };
    }

    // Tokens beyond the quote get the rate of their day, which is not known here.
    private static Money WorthOf(TokenAmount paid, StatedQuote quote)
    {
        var share = quote.Amount.MinorUnits * paid.Count() * BigInteger.Pow(10, quote.Token.Digits)
            / (quote.Token.Count() * BigInteger.Pow(10, paid.Digits));
        return quote.Amount with { MinorUnits = (long)BigInteger.Min(share, quote.Amount.MinorUnits) };
    }

    private static string ProofOf(StatedEntry entry) => Reference.Canonical(entry.Proof ?? "");
}
