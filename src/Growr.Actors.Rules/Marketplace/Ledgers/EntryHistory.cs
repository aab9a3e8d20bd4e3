using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Actors.Marketplace.Ledgers;

/// <summary>One transfer in all that a lender has ever stated. An entry that was made again continues it.</summary>
/// <param name="Entry">Its newest version.</param>
/// <param name="IsMissing">Whether the newest statement lacks it.</param>
/// <param name="Versions">All of them, also under earlier keys.</param>
public sealed record EntryHistory(StatedEntry Entry, bool IsMissing, IReadOnlyList<StatedEntry> Versions)
{
    public bool IsGone => IsMissing || Entry.Status == FundingRowStatus.Reverted;

    public bool Counts => !IsMissing && Entry.Status == FundingRowStatus.Confirmed;

    public bool IsPayment => Entry.PaymentType == FundingDirection.Incoming;

    /// <summary>The round that it was first stated for. A lender cannot end a debt by moving its payment.</summary>
    public IntentId? Round =>
        Versions.FirstOrDefault(one => one.Key == Entry.Key && one.IntentId is not null)?.IntentId;

    public bool HasOtherAmount => Versions.Any(one => one.Amount != Entry.Amount);

    /// <summary>Whether more than the amount has changed. Money that waited may begin to count.</summary>
    public bool IsAltered => Versions.Any(one => TermsOf(one) != TermsOf(Entry)
        || (one.EarnsFrom is not null && one.EarnsFrom != Entry.EarnsFrom)
        || (one.Status == FundingRowStatus.Confirmed && Entry.Status == FundingRowStatus.Unmatched));

    public string Digest => IsGone ? "gone" : Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(
        $"{TermsOf(Entry)} {Entry.EarnsFrom?.DayNumber} {Entry.Amount.MinorUnits} {Counts}")), 0, 8);

    /// <summary>What is worth remembering of a statement's entries.</summary>
    public static IEnumerable<StatedEntry> VersionsIn(IEnumerable<StatedEntry> entries) => entries
        .Where(entry => entry.Status is not (FundingRowStatus.Detected or FundingRowStatus.Proposed))
        .Select(entry => entry with { Receipt = null, SourceId = null, WithheldTax = null });

    /// <summary>All transfers, without the entries that were refused.</summary>
    public static List<EntryHistory> Of(IEnumerable<StatedEntry> earlier, IEnumerable<StatedEntry> newest) =>
    [
        .. ByReference(earlier, newest).SelectMany(same => Joined([.. same.Where((one, at) => !one.IsRefused(at))])),
    ];

    /// <summary>What releases before 2.0.0 have stated as reverted, although the lender's node had refused it.
    /// </summary>
    public static List<EntryHistory> RefusedOf(IEnumerable<StatedEntry> earlier, IEnumerable<StatedEntry> newest) =>
        [.. ByReference(earlier, newest).SelectMany(same => same.Where((one, at) => one.IsRefused(at)))];

    public bool HasReference(string? reference) =>
        TransferOf(reference) is { } transfer && transfer == TransferOf(Entry);

    /// <summary>The form in which references are compared; null without one.</summary>
    /// <remarks>A reorganization can change the number behind a transaction's hash.</remarks>
    public static string? TransferOf(string? proof) =>
        Reference.Canonical((proof?.Split(':') is [{ Length: >= 64 } hash, _] ? hash : proof) ?? "") is [_, ..] text
            ? text
            : null;

    /// <summary>One history for each key, in the order in which they were first stated.</summary>
    private static IEnumerable<IEnumerable<EntryHistory>> ByReference(
        IEnumerable<StatedEntry> earlier, IEnumerable<StatedEntry> newest)
    {
        var now = VersionsIn(newest).ToDictionary(entry => entry.Key);
        return from version in VersionsIn(earlier).Concat(now.Values)
               group version by version.Key into versions
               let history = new EntryHistory(versions.Last(), !now.ContainsKey(versions.Key), [.. versions])
               group history by TransferOf(history.Entry) ?? $"/{history.Entry.Key}";
    }

    // Where the lender does not say it, an entry was refused if another had its reference first, or if it has gone
    // again. One that was ever seen to count was not, whatever the lender says.
    private bool IsRefused(int earlierWithReference) => Versions.All(one => one.Status == FundingRowStatus.Reverted)
        && (Entry.WasRefused ?? (IsMissing || earlierWithReference > 0));

    /// <summary>
    /// Of the entries with one reference, a live one or else the last stands for those that are gone and were the same
    /// money. One transfer can also pay several things, such as yield and principal.
    /// </summary>
    private static IEnumerable<EntryHistory> Joined(List<EntryHistory> same)
    {
        var standing = same.FindAll(one => !one.IsGone);
        foreach (var gone in same.Where(one => one.IsGone).Reverse())
            if (HeirOf(gone.Entry, standing) is >= 0 and var at)
                standing[at] = standing[at] with { Versions = [.. gone.Versions, .. standing[at].Versions] };
            else
                standing.Insert(0, gone);
        return standing;
    }

    /// <returns>The place of the entry with its amount, or else of the last for its purpose; -1 for none.</returns>
    private static int HeirOf(StatedEntry gone, List<EntryHistory> standing)
    {
        var equal = standing.FindIndex(one =>
            one.Entry.PaymentType == gone.PaymentType && one.Entry.Amount == gone.Amount);
        return equal >= 0 ? equal : standing.FindLastIndex(one =>
            (one.Entry.PaymentType, one.Entry.Kind) == (gone.PaymentType, gone.Kind)
            && (gone.IntentId is null || one.Entry.IntentId == gone.IntentId));
    }

    private static string? TransferOf(StatedEntry entry) => TransferOf(entry.Proof);

    private static (FundingDirection, FundingKind, int, string?) TermsOf(StatedEntry entry) =>
        (entry.PaymentType, entry.Kind, entry.ValueDate.DayNumber, TransferOf(entry));
}
