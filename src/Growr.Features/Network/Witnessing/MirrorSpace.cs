using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Features.Core.Store;
using Growr.Features.Operating;
using Growr.Hypercore.Crypto;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Witnessing;

/// <summary>Which books this mirror holds, and the space that they take. Only blocking a node frees any.</summary>
internal sealed class MirrorSpace(GrowrNode node, OwnNetwork network, AccountsStore store) : ILimitGauge
{
    // A mirror is one process.
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>Sets space aside for a book of a size.</summary>
    /// <returns>False if the mirror, or the organization's share of it, is full.</returns>
    public Task<bool> TryReserveAsync(string organization, CoreKey book, long sizeBytes) => InTurnAsync(async db =>
    {
        var rows = await db.MirroredBooks.Where(row => row.Organization == organization).ToListAsync();
        var row = rows.Find(one => one.Book == book);
        if (row is null && rows.Count >= MirrorRules.OrganizationBooksMax) return false;
        row ??= db.MirroredBooks.Add(new() { Organization = organization, Key = book.ToId() }).Entity;
        if (sizeBytes <= row.SizeBytes) return true;
        var (own, all) = (rows.Sum(one => one.SizeBytes), await db.MirroredBooks.SumAsync(one => one.SizeBytes));
        row.IsStopped = !MirrorRules.HasRoom(sizeBytes - row.SizeBytes, own, all, network.Settings.MirrorBytesMax);
        if (!row.IsStopped) row.SizeBytes = sizeBytes;
        return !row.IsStopped;
    });

    /// <summary>Serves a book from now on, unless its node was blocked since its space was set aside.</summary>
    public Task ServeAsync(string organization, CoreKey book) => InTurnAsync(async db =>
    {
        if (await db.MirroredBooks.FindAsync(organization, book.ToId()) is not { } row) return false;
        await node.Copies.ServeAsync(book);
        return row.IsKept = true;
    });

    public async Task ServeAllAsync()
    {
        foreach (var row in await store.DoAsync(db => db.MirroredBooks.Where(row => row.IsKept).ToListAsync()))
            await node.Copies.ServeAsync(row.Book);
    }

    public Task<MirrorUse> UseAsync() => store.DoAsync(async db => new MirrorUse(
        await db.MirroredBooks.SumAsync(row => row.SizeBytes),
        network.Settings.MirrorBytesMax,
        await db.MirroredBooks.Where(row => row.IsKept).Select(row => row.Organization).Distinct().CountAsync(),
        await db.MirroredBooks.Where(row => row.IsStopped).Select(row => row.Organization).Distinct().CountAsync())
    {
        LargestBytes = await db.MirroredBooks.GroupBy(row => row.Organization)
            .Select(books => books.Sum(row => row.SizeBytes)).OrderByDescending(bytes => bytes).FirstOrDefaultAsync(),
    });

    public async Task<List<LimitReading>> OfNodeAsync() =>
        network.IsOn && network.Settings.IsMirror ? [new(LimitKind.MirrorSpace, (await UseAsync()).Fullness)] : [];

    /// <summary>Removes what is kept of blocked nodes. Rows go last, so it is finished after a crash.</summary>
    public Task DropBlockedAsync() => InTurnAsync(async db =>
    {
        var nodes = db.Nodes.Where(row => row.Trust == NodeTrust.Blocked).Select(row => row.Did);
        var blocked = db.KnownOrganizations.Where(row => nodes.Contains(row.NodeDid)).Select(row => row.Did);
        var others = db.MirroredBooks.Where(row => row.IsKept && !blocked.Contains(row.Organization));
        foreach (var book in await db.MirroredBooks.Where(row => blocked.Contains(row.Organization)).ToListAsync())
        {
            // Anybody can name an encrypted book of somebody else.
            if (book.IsKept && !await others.AnyAsync(row => row.Key == book.Key))
                await node.Copies.DeleteAsync(book.Book);
            db.Remove(book);
        }
        db.RemoveRange(await db.Cosignatures.Where(row => blocked.Contains(row.Organization)).ToListAsync());
        db.RemoveRange(await db.WitnessedLists.Where(row => blocked.Contains(row.Organization)).ToListAsync());
        return true;
    });

    // A unit may run twice. Serving and deleting a copy can both be repeated.
    private async Task<bool> InTurnAsync(Func<AccountsDb, Task<bool>> unit)
    {
        await _turn.WaitAsync();
        try { return await store.DoAsync(unit); }
        finally { _turn.Release(); }
    }
}
