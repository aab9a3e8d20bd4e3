using Growr.Actors.Books;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Swarm;
using Growr.Features.Impact;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Features.Network.Watching;

/// <summary>The rows below one prefix of a book at one signed head, with their proofs.</summary>
/// <param name="Book">Its key; null where the organization lists no such book.</param>
/// <param name="LengthBlocks">Of the head.</param>
/// <param name="Rows">Not checked yet.</param>
/// <param name="Proofs">Each under the key of the row before its first.</param>
internal sealed record BookExcerpt(
    string? Book, long LengthBlocks, Dictionary<string, string> Rows, Dictionary<string, BookProof> Proofs)
{
    /// <summary>The blocks of rows also contain the book's index.</summary>
    public const long BytesMax = 2 * ForeignRows.BytesMax;

    /// <summary>Copies the rows of a peer that holds the book up to a length.</summary>
    /// <returns>Null if they are malformed or too large.</returns>
    /// <exception cref="PeerLostException">The peer does not serve them.</exception>
    /// <exception cref="BookConflictException">Its book contradicts our copy.</exception>
    public static async Task<BookExcerpt?> CopyAsync(
        IVisitedBook? copy, string prefix, ulong heldBlocks, CancellationToken stop)
    {
        if (copy?.Core.Head is not { LengthBlocks: > 0 } head || head.LengthBlocks > heldBlocks)
            throw new PeerLostException("The peer does not serve all of a book.");
        try
        {
            return await copy.CopyRowsAsync(prefix, head.LengthBlocks, BytesMax, stop)
                ? Of(copy.Core, head, prefix)
                : null;
        }
        catch (BeeCorruptException)
        {
            return null;
        }
    }

    /// <summary>Reads rows that are at hand; null if they are malformed or too large.</summary>
    public static BookExcerpt? Of(ICoreReader copy, LogHead head, string prefix)
    {
        if (ForeignRows.Below(prefix, new CoreBeeBlocks(copy), head.LengthBlocks) is not { } rows) return null;
        var (proofs, bytesLeft) = (new Dictionary<string, BookProof>(), BytesMax);
        try
        {
            foreach (var page in rows.Keys.Order(StringComparer.Ordinal).Prepend("").Chunk(BookProof.RowsMax))
            {
                var proof = proofs[page[0]] =
                    BookProof.Of(copy, head, prefix, page[0], 0, Math.Min(bytesLeft, CopiedProofs.BytesMax));
                bytesLeft -= proof.Blocks.Sum(block => block.Bytes.Length * 3L / 4);
            }
        }
        catch (Exception wrong) when (wrong is BeeCorruptException or InvalidDataException)
        {
            return null;
        }
        return new(copy.Key.ToId(), (long)head.LengthBlocks, rows, proofs);
    }
}

/// <summary>All that is watched of one organization, checked.</summary>
internal sealed record Reading(
    BookExcerpt Loans, BookExcerpt Projects, Dictionary<string, string> Rows, PublicRecord Record)
{
    /// <summary>Reads the rows below a prefix of one book; null if they are malformed.</summary>
    public delegate Task<BookExcerpt?> Source(ListedBook book, string prefix);

    /// <returns>Null if a book or a row is malformed.</returns>
    public static async Task<Reading?> OfAsync(OrganizationManifest lender, Source source, DateTimeOffset now)
    {
        // In this order, so that the figures of a new project do not look like those of a withdrawn one.
        if (await ReadAsync("loans", BookKeys.AllAggregates) is not { } loans
            || await ReadAsync("projects", BookKeys.AllProjects) is not { } projects)
            return null;
        var rows = loans.Rows.Concat(projects.Rows).ToDictionary();
        return ForeignRows.Read(rows, now) is { } record ? new(loans, projects, rows, record) : null;

        async Task<BookExcerpt?> ReadAsync(string name, string prefix) =>
            lender.Book(name) is { } book ? await source(book, prefix) : new(null, 0, [], []);
    }
}
