using Growr.Actors.Common;

namespace Growr.Actors.Payments;

/// <summary>
/// An entry that was reversed with the word that it will be entered again. Nothing links it to the right entry, and any
/// of its facts may be the wrong one, so the right entry is recognized by what the two share.
/// </summary>
/// <param name="Entry">What was entered.</param>
/// <param name="ReversedAt">The place of its reversal, as in <see cref="EnteredMoney.EnteredAt"/>.</param>
/// <param name="MovedBy">The last day that the right entry can have. Money of a later day is other money.</param>
public sealed record Mistake(EnteredMoney Entry, long ReversedAt, DateOnly MovedBy)
{
    /// <summary>Those that no entry has replaced.</summary>
    public static List<Mistake> Uncorrected(IEnumerable<Mistake> mistakes, IReadOnlyCollection<EnteredMoney> entries)
    {
        var byOwner = entries.ToLookup(entry => entry.Owner);
        var byMoney = entries.ToLookup(entry => (entry.Amount, entry.On));
        var byReplaced = entries.ToLookup(entry => entry.Replaces);
        var open = mistakes.ToList();
        var byProof = open.ToLookup(mistake => mistake.Entry.Sought);
        var used = open.SelectMany(mistake => byReplaced[mistake.Entry.Key]).ToHashSet();
        var replaced = open.Where(mistake => byReplaced.Contains(mistake.Entry.Key)).ToHashSet();
        foreach (var entry in entries.Where(entry => entry.Proof is not null).OrderBy(entry => entry.EnteredAt))
            if (byProof[entry.Sought].Where(mistake => mistake.HasLeftProofTo(entry)).ToList() is [_, ..] named
                && used.Add(entry))
                replaced.UnionWith(ReplacedBy(entry, [.. named.Except(replaced)]));
        open.RemoveAll(replaced.Contains);
        // The reference was wrong, or the money was entered twice.
        Replace(wrong => byMoney[(wrong.Entry.Amount, wrong.Entry.On)].Where(one => one.Owner == wrong.Entry.Owner));
        // The amount or the day was wrong.
        Replace(wrong => byOwner[wrong.Entry.Owner].Where(wrong.IsRetypedAs));
        // The owner was wrong.
        Replace(wrong => byMoney[(wrong.Entry.Amount, wrong.Entry.On)].Where(wrong.Precedes));
        return open;

        void Replace(Func<Mistake, IEnumerable<EnteredMoney>> fitting) =>
            open.RemoveAll(wrong => fitting(wrong).Where(wrong.MayBe).Any(used.Add));
    }

    // Several can have one reference: the months of a standing order, or the yield and principal of one transfer.
    private static IEnumerable<Mistake> ReplacedBy(EnteredMoney entry, List<Mistake> named) =>
        named.Sum(mistake => mistake.Entry.Amount.MinorUnits) == entry.Amount.MinorUnits
            ? named
            : named.OrderBy(mistake => mistake.Entry.Amount != entry.Amount)
                .ThenBy(mistake => Math.Abs(mistake.Entry.On.DayNumber - entry.On.DayNumber)).Take(1);

    private bool HasLeftProofTo(EnteredMoney other) =>
        MayBe(other) && Precedes(other) && Entry.HasReference(other.Proof);

    // Money that comes in with another amount and another reference is the owner's own next payment.
    private bool IsRetypedAs(EnteredMoney other) => Precedes(other) && other.On <= MovedBy
        && (other.Amount == Entry.Amount || !other.IsIncoming || (other.Proof ?? Entry.Proof) is null);

    private bool Precedes(EnteredMoney other) => ReversedAt < other.EnteredAt;

    // Two equal mistakes must not replace each other.
    private bool MayBe(EnteredMoney other) => other.Key != Entry.Key && other.IsIncoming == Entry.IsIncoming
        && (!other.IsReversed || other.EnteredAt > Entry.EnteredAt);
}

/// <summary>A payment or an entry of capital that counts, waits for approval, or has counted.</summary>
/// <param name="Key">Its key.</param>
/// <param name="Owner">Its loan, or its source of capital.</param>
/// <param name="IsIncoming">True if money came in.</param>
/// <param name="Amount">The amount.</param>
/// <param name="On">The value date.</param>
/// <param name="Proof">Its reference; null for cash.</param>
/// <param name="EnteredAt">Its place in the order in which things were entered.</param>
public sealed record EnteredMoney(
    string Key, string Owner, bool IsIncoming, Money Amount, DateOnly On, string? Proof, long EnteredAt)
{
    public bool IsReversed { get; init; }

    internal string? Sought => Proof is null ? null : Reference.Canonical(Proof);

    /// <summary>The key of the reversed payment whose cash it enters again.</summary>
    public string? Replaces { get; init; }

    /// <summary>Whether an entry of another book is this money, such as a repayment that turns out to be savings.
    /// </summary>
    public bool IsSameMoney(string? reference, Money amount) => amount == Amount && HasReference(reference);

    internal bool HasReference(string? reference) =>
        Proof is not null && reference is not null && Reference.IsSame(Proof, reference);
}
