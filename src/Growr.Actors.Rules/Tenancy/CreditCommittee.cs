using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>Who decides on larger loans, and how many of them must agree.</summary>
/// <param name="Tiers">Up to three, by rising amount.</param>
/// <param name="Voters">Up to 15 admins or auditors.</param>
public sealed record CreditCommittee(ImmutableArray<VoteTier> Tiers, ImmutableArray<Voter> Voters)
{
    public const int TiersMax = 3;
    public const int VotersMax = 15;

    public bool Has(ActorId account) => Voters.Any(voter => voter.UserId == account);

    /// <summary>How many votes a loan needs; 0 if one admin decides.</summary>
    /// <param name="others">The principal of the member's other loans that stay.</param>
    /// <param name="asked">The amount of the application.</param>
    /// <param name="offered">What would be lent.</param>
    public int VotesFor(IReadOnlyCollection<Money> others, Money asked, Money offered)
    {
        // A rate of exchange would be one person's word.
        if (others.Append(asked).Any(debt => debt.Currency != Tiers[0].From.Currency))
            return Tiers[^1].Votes;
        // One voter must not take an application away from the others by lowering it.
        var least = VotesAt(others.Aggregate(asked, (sum, debt) => sum + debt)) > 0 ? Tiers[0].Votes : 0;
        return Math.Max(least, VotesAt(others.Aggregate(offered, (sum, debt) => sum + debt)));
    }

    /// <summary>Whether some loan would need fewer votes than before, or somebody new could vote on it.</summary>
    public bool Loosens(CreditCommittee? before) => before is not null
        && (before.Tiers.Any(tier => VotesAt(tier.From) < tier.Votes)
            || Voters.Any(voter =>
                !before.Voters.Any(old => (old.UserId, old.BorrowerId) == (voter.UserId, voter.BorrowerId))));

    /// <summary>What is wrong with it. One without tiers is none, and is never wrong.</summary>
    public Refusal? FaultIn(Currency currency)
    {
        if (Tiers.IsEmpty)
            return null;
        if (Tiers.Length > TiersMax)
            return Refusal.Invalid("committee.tiers", $"Give at most {TiersMax} tiers.");
        if (Tiers.Any(tier => tier.From.Currency != currency || tier.From.IsNegative || tier.Votes < 1))
            return Refusal.Invalid("committee.tiers",
                $"Each tier needs an amount in {currency} and at least one vote.");
        if (Tiers.Zip(Tiers.Skip(1), (low, high) => low.From >= high.From || low.Votes >= high.Votes).Contains(true))
            return Refusal.Invalid("committee.tiers", "Each tier needs a larger amount and more votes than the one "
                + "before it.");
        if (Voters.Length > VotersMax || Voters.DistinctBy(voter => voter.UserId).Count() < Voters.Length)
            return Refusal.Invalid("committee.voters", $"Name at most {VotersMax} voters, and each only once.");
        return Voters.Length < Tiers[^1].Votes
            ? Refusal.Invalid("committee.voters", $"Name at least {Tiers[^1].Votes} voters, or ask for fewer votes.")
            : null;
    }

    /// <summary>The votes that come from separate people, by the rule of all approvals.</summary>
    /// <param name="votes">Each account as it was when it voted, oldest first.</param>
    public static ImmutableArray<ActorId> Separate(IEnumerable<AdminAccount> votes)
    {
        var counted = new List<AdminAccount>();
        // An account with several people behind it would otherwise take the place of them all.
        foreach (var account in votes.OrderBy(one => one.SetUpBy.Length))
            if (counted.TrueForAll(account.IsApartFrom))
                counted.Add(account);
        return [.. counted.Select(account => account.Id)];
    }

    private int VotesAt(Money debt) => Tiers.LastOrDefault(tier => tier.From <= debt)?.Votes ?? 0;
}

/// <summary>How many votes a loan needs from a debt on.</summary>
/// <param name="From">The principal that the member would owe the organization with the loan.</param>
/// <param name="Votes">How many voters must agree.</param>
public sealed record VoteTier(Money From, int Votes);

/// <summary>A member of the credit committee.</summary>
/// <param name="UserId">ID of an admin's or an auditor's account.</param>
/// <param name="BorrowerId">ID of the same person's account as a borrower, on whose loans they cannot vote. Without it,
/// they cannot vote on the loans of anybody with their name, also with one part of it left out or shortened.</param>
/// <param name="IsNoBorrower">True states that they have no such account. Give either this or `borrowerId`.</param>
public sealed record Voter(
    ActorId UserId, ActorId? BorrowerId = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool IsNoBorrower = false);
