using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Funding;

/// <summary>The rows of an account, and those whose proof is still being claimed.</summary>
/// <param name="Booked">Those that the books have, in the order in which they were written.</param>
/// <param name="Places">Where each of them is.</param>
/// <param name="Pending">Oldest first.</param>
public sealed record FundingRows(ImmutableList<FundingRowView> Booked, ImmutableDictionary<FundingKey, int> Places,
    ImmutableList<FundingRows.Announcement> Pending)
{
    public static readonly FundingRows None = new([], ImmutableDictionary<FundingKey, int>.Empty, []);

    /// <summary>A row whose proof is being claimed, the command that announced it, and why it will not count.</summary>
    public sealed record Announcement(FundingRowView Entry, CommandId Began, Refusal? Misfit)
    {
        public FundingKey Key => Entry.Row.Key;
    }

    /// <summary>Rows that releases before 2.0.0 have booked before their proof was refused.</summary>
    public ImmutableList<FundingKey> Refused { get; init; } = [];

    /// <summary>With the pending ones, and without the refused ones.</summary>
    public ImmutableList<FundingRowView> All => Pending.Aggregate(this, (rows, announced) => rows.Put(announced.Entry))
        .Booked.RemoveAll(entry => Refused.Contains(entry.Row.Key));

    public FundingRowView? Find(FundingKey key) =>
        Pending.Find(announced => announced.Key == key)?.Entry ?? FindBooked(key);

    public FundingRows Announce(FundingEvents.FundingAnnounced announced)
    {
        var entry = new FundingRowView(announced.Row, FundingRowStatus.Detected, null, null, announced.Meta.At);
        var rows = announced.IsTentative ? this : Put(entry);
        return rows with { Pending = Pending.Add(new(entry, announced.Meta.CommandId, announced.Misfit)) };
    }

    /// <summary>Forgets an announcement. Unmatched money that was being assigned is as it was before.</summary>
    public FundingRows Reject(FundingKey key) => FindBooked(key) is { Status: FundingRowStatus.Detected }
        ? Drop(key) with { Refused = Refused.Add(key) }
        : this with { Pending = PendingWithout(key) };

    public FundingRows Put(FundingRow row, FundingRowStatus status, DateTimeOffset at, Refusal? unmatched = null) =>
        Put(new FundingRowView(row, status, unmatched, null, at));

    /// <summary>The row is void; its key is not used again.</summary>
    public FundingRows Drop(FundingKey key) => Put(Find(key)! with { Status = FundingRowStatus.Reverted });

    public FundingRows WithReceipt(FundingKey key, string receipt) => Put(Find(key)! with { Receipt = receipt });

    private FundingRowView? FindBooked(FundingKey key) => Places.TryGetValue(key, out var place) ? Booked[place] : null;

    private ImmutableList<Announcement> PendingWithout(FundingKey key) =>
        Pending.RemoveAll(announced => announced.Key == key);

    private FundingRows Put(FundingRowView row)
    {
        var settled = this with { Pending = PendingWithout(row.Row.Key) };
        return Places.TryGetValue(row.Row.Key, out var place)
            ? settled with { Booked = Booked.SetItem(place, row) }
            : settled with { Booked = Booked.Add(row), Places = Places.Add(row.Row.Key, Booked.Count) };
    }
}
