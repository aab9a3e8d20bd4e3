using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Features.Core.Store;
using Growr.Hypercore.Crypto;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>Copies the books of a watched organization from its node, whoever has dialled, or from a mirror.</summary>
internal sealed class Mirror(
    GrowrNode node,
    OwnNetwork network,
    MirrorSpace space,
    Cosigning cosigning,
    Conflicts conflicts,
    AccountsStore store,
    NetworkMetrics metrics)
{
    /// <summary>How long one call of a lender copies. It must be answered within 30 seconds.</summary>
    public TimeSpan CallTimeMax { get; set; } = TimeSpan.FromSeconds(20);

    /// <summary>The lengths up to which public books are held and checked. The head of a copy may be longer.</summary>
    public async Task<IReadOnlyDictionary<CoreKey, ulong>> LengthsAsync(string organization) =>
        !network.Settings.IsMirror ? [] : await store.DoAsync(db => db.MirroredBooks
            .Where(row => row.Organization == organization && row.SignedHash != null)
            .ToDictionaryAsync(row => row.Book, row => (ulong)row.SignedLength));

    /// <summary>Copies and signs the public books. When it is stopped, the next call goes on from there.</summary>
    /// <returns>Null if the lender serves no book yet.</returns>
    /// <exception cref="RefusedError">LIMIT_EXCEEDED: there is no room. CONFLICT: a book has two histories.</exception>
    public async Task<Cosignature?> KeepAsync(KnownOrganization organization, IPeerLine line, CancellationToken stop)
    {
        if (organization.IsInConflict) throw Cosigning.OtherHistory;
        var hasRoom = true;
        // A full mirror still opens every book, because that compares it with the copy.
        foreach (var book in organization.ComparedBooks.OrderBy(book => book.ClosedAt is not null))
            try
            {
                hasRoom &= await CopyAsync(organization.Did, book.Key, book, ulong.MaxValue, line, stop);
            }
            catch (BookConflictException found)
            {
                await conflicts.FoundAsync(organization.Did, found);
                if (!organization.Hosts.IsRetired(book.Key.ToId())) throw Cosigning.OtherHistory;
            }
        return hasRoom ? await cosigning.SignAsync(organization.Manifest) : throw Full;
    }

    /// <summary>
    /// Copies what another mirror holds of the public books, and we lack. Nothing is signed, because a new cosignature
    /// would make the books of a vanished lender look current.
    /// </summary>
    public async Task RefillAsync(
        KnownOrganization organization, IReadOnlyDictionary<CoreKey, ulong> offered, NodeVisit visit)
    {
        var recorded = await LengthsAsync(organization.Did);
        try
        {
            foreach (var book in organization.ComparedBooks)
                if (offered.TryGetValue(book.Key, out var length)
                    && (recorded.GetValueOrDefault(book.Key) < length || await HeldBlocksAsync(book.Key) < length)
                    && await CopyAsync(organization.Did, book.Key, book, length, visit.Line, visit.Stop))
                    await cosigning.RecordAsync(organization.Did, book.Key);
        }
        catch (BookConflictException found)
        {
            await conflicts.FoundAsync(organization.Did, found);
        }
    }

    /// <summary>Copies encrypted books. Nothing proves whose they are, so they are not signed and mark nobody.
    /// </summary>
    public async Task KeepFullAsync(
        string organization, IEnumerable<CoreKey> books, IPeerLine line, CancellationToken stop)
    {
        try
        {
            foreach (var book in books)
                if (!await CopyAsync(organization, book, listed: null, ulong.MaxValue, line, stop)) throw Full;
        }
        catch (BookConflictException)
        {
            metrics.Refused("book");
            throw Cosigning.OtherHistory;
        }
    }

    private async Task<bool> CopyAsync(
        string organization, CoreKey key, ListedBook? listed, ulong heldBlocks, IPeerLine line, CancellationToken stop)
    {
        if (!await space.TryReserveAsync(organization, key, sizeBytes: 0)) return false;
        using var book = await line.OpenAsync(key, stop);
        if (book?.Core.Head is not { LengthBlocks: > 0 } head) return true;
        if (!await space.TryReserveAsync(organization, key, MirrorRules.BytesOf(head))) return false;
        if (listed is null) await book.CopyAllAsync(1, stop);
        // Otherwise a lender could make us serve our copy of an investors' book, or delete another lender's book.
        if (listed is null && !MirrorRules.IsEncrypted(book.Core))
        {
            metrics.Refused("book");
            throw RefusedError.Invalid("fullBooks", "Only encrypted books can be named here.");
        }
        await space.ServeAsync(organization, key);
        var length = Math.Min(head.LengthBlocks, (ulong?)listed?.ClosedAt ?? ulong.MaxValue);
        await book.CopyAllAsync(Math.Min(length, heldBlocks), stop);
        return true;
    }

    private async Task<ulong> HeldBlocksAsync(CoreKey book)
    {
        using var copy = await node.Copies.OpenAsync(book);
        return copy?.Core.ContiguousLengthBlocks ?? 0;
    }

    private static RefusedError Full =>
        new(Codes.LimitExceeded, "This mirror has no room for these books. Ask its operator, or choose another one.");
}
