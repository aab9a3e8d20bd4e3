using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Following;
using Growr.Actors.Marketplace.Witnessing;
using Growr.Actors.Swarm;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Network.Following;

/// <summary>Copies an investors' book from a lender, checks its rows, and stores the loans that changed.</summary>
internal sealed class LoanIntake(
    FollowedBooks books, FollowedSpace space, NetworkMetrics metrics, TimeProvider clock, ILogger<LoanIntake> log)
{
    /// <summary>Takes what is new, then each change as it comes.</summary>
    /// <param name="line">On which the lender has allowed the book.</param>
    /// <param name="offer">What the lender has said of it.</param>
    /// <param name="stay">How long to wait for changes.</param>
    /// <param name="stop">Ends the visit.</param>
    /// <returns>Null unless the book was read to its end. The loans that were good before stay.</returns>
    public async Task<FollowedBookRow?> TakeAsync(
        IPeerLine line, OfferedBook offer, TimeSpan stay, CancellationToken stop)
    {
        if (await books.NoteAsync(offer.OrganizationDid, offer.Project, offer.Key) is not { IsForked: false } book)
            return null;
        try
        {
            using var copy = await line.OpenAsync(offer.Key, stop);
            using var leaving = CancellationTokenSource.CreateLinkedTokenSource(stop);
            leaving.CancelAfter(stay);
            var read = copy is null ? null : await ReadAsync(copy, book, offer.Currency, stop);
            while (read is not null && stay > TimeSpan.Zero && await GrowsAsync(copy!, read, leaving.Token))
                read = await ReadAsync(copy!, read, offer.Currency, stop);
            return read;
        }
        catch (BookConflictException found)
        {
            var proof = found.Evidence is { } both
                ? Conflict.Of(found.Book, both)
                : Conflict.Of(found.Book, found.CutHead!);
            return await RefuseAsync(book, row =>
                (row.IsForked, row.Conflict) = (true, JsonSerializer.Serialize(proof, PeerJson.WithoutNulls)));
        }
        catch (BeeCorruptException)
        {
            return await RefuseAsync(book, row => row.IsUnreadable = true);
        }
    }

    private async Task<FollowedBookRow?> ReadAsync(
        IVisitedBook copy, FollowedBookRow book, Currency currency, CancellationToken stop)
    {
        var head = copy.Core.Head;
        await NoteSpaceAsync(book, space.IsNearlyFilledBy(head));
        if (space.IsExceededBy(head))
            return await RefuseAsync(book, row => row.IsUnreadable = true);
        if (head.LengthBlocks < (ulong)Math.Max(1, book.LengthBlocks)) return null;
        await copy.CopyAllAsync(head.LengthBlocks, stop);
        if (book.TreeHash is { } known && known != HashAt(copy.Core, (ulong)book.LengthBlocks))
            return await RefuseAsync(book, row => row.IsForked = true);
        while ((ulong)book.LengthBlocks is var from && from < head.LengthBlocks)
        {
            stop.ThrowIfCancellationRequested();
            var to = Math.Min(head.LengthBlocks, from + BlocksAtATime);
            if (FollowedRows.Changes(copy.Core, new(book.ProjectKey), from, to) is not { } loans
                || loans.Any(loan => loan.ContractAmount.Currency != currency)
                || await books.StoreAsync(book, loans, (long)to, HashAt(copy.Core, to)) is not { } further)
                return await RefuseAsync(book, row => row.IsUnreadable = true);
            book = further;
        }
        return await books.ChangeAsync(book, row => (row.HeardAt, row.IsUnreadable) = (clock.GetUtcNow(), false));
    }

    private async Task NoteSpaceAsync(FollowedBookRow book, bool isNearlyFull)
    {
        if (book.IsNearlyFull == isNearlyFull)
            return;
        await books.ChangeAsync(book, row => row.IsNearlyFull = isNearlyFull);
        if (isNearlyFull)
            log.LogWarning("The loans of {Book} fill most of their space. Raise --follow-megabytes", book.Place());
    }

    private static async Task<bool> GrowsAsync(IVisitedBook copy, FollowedBookRow book, CancellationToken leaving)
    {
        try { await copy.GrownAsync((ulong)book.LengthBlocks, leaving); }
        catch (OperationCanceledException) when (leaving.IsCancellationRequested) { return false; }
        return !leaving.IsCancellationRequested;
    }

    private async Task<FollowedBookRow?> RefuseAsync(FollowedBookRow book, Action<FollowedBookRow> mark)
    {
        metrics.Refused("loans");
        await books.ChangeAsync(book, mark);
        return null;
    }

    private static string HashAt(ICoreReader copy, ulong lengthBlocks) =>
        MerkleTree.TryReadRoots(copy, lengthBlocks, out var roots)
            ? MerkleTree.TreeHash(roots).ToHex()
            : throw new IOException($"Our copy of the book {copy.Key} is damaged, and is copied again.");

    private const ulong BlocksAtATime = 1_000;
}

/// <summary>The book that a lender names for a project in which we have capital.</summary>
internal sealed record OfferedBook(string OrganizationDid, ProjectKey Project, Currency Currency, CoreKey Key);
