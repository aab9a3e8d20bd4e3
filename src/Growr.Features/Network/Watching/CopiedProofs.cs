using System.Text.Json;
using Growr.Actors.Books;
using Growr.Features.Core.Store;
using Growr.Features.Impact;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Watching;

/// <summary>Proves rows of the public books of watched nodes, also after a conflict.</summary>
internal sealed class CopiedProofs(GrowrNode node, OwnNetwork network, AccountsStore store, Lenders lenders)
    : ICopiedProofs
{
    /// <summary>Of the blocks in one answer, which anybody may ask for.</summary>
    public const long BytesMax = 16L * 1024 * 1024;

    public async Task<BookProof?> FindAsync(string book, string prefix, string after, long sinceBlocks)
    {
        if (!network.IsOn || !CoreKey.TryParse(book, out var key) || after.Contains('\0')) return null;
        if (await StoredAsync(key.ToId(), prefix, after) is { } stored
            && (sinceBlocks == 0 || sinceBlocks == stored.LengthBlocks))
            return stored;
        // Other copies are not public: encrypted books on a mirror, and investors' books.
        if (!(await lenders.AllAsync()).Exists(one => one.Facts.Manifest.Books.Any(listed => listed.Key == key)))
            return null;
        using var copy = await node.Copies.OpenAsync(key);
        try
        {
            return (copy?.WithRows(prefix) ?? copy?.Core) is { Head: { LengthBlocks: > 0 } head } core
                ? BookProof.Of(core, head, prefix, after, (ulong)sinceBlocks, BytesMax)
                : null;
        }
        catch (Exception lack) when (lack is BeeBlockMissingException or BeeCorruptException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>The proofs of just those rows that lists show. Every member of a cluster has them.</summary>
    private async Task<BookProof?> StoredAsync(string book, string prefix, string after)
    {
        if (prefix is not (BookKeys.AllAggregates or BookKeys.AllProjects)) return null;
        var json = await store.DoAsync(db => (
            from state in db.Readings
            join home in db.Nodes on state.NodeDid equals home.Did
            join proof in db.CopiedProofs on state.Did equals proof.Did
            where (prefix == BookKeys.AllProjects ? state.ProjectsBook : state.LoansBook) == book
                && home.IsWatched && proof.Prefix == prefix && proof.After == after
            select proof.Json).FirstOrDefaultAsync());
        return json is null ? null : JsonSerializer.Deserialize<BookProof>(json);
    }
}
