using System.Net;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>Copies the books of an organization back from a peer, and compares them with the journal.</summary>
internal sealed class BookRecovery(LonePeer peer, IPEndPoint address, KeyStore keys, StoredJournal journal)
{
    /// <returns>The books of which the peer holds anything. They can be read until the peer is disposed.</returns>
    /// <exception cref="UserError">The peer is not reached, or contradicts what was copied before.</exception>
    public async Task<List<RecoveredBook>> CompareAsync(Organization organization, CancellationToken stop)
    {
        var books = new List<RecoveredBook>();
        try
        {
            using var line = await peer.Peers.DialAsync(address, stop);
            foreach (var kind in AllBooks.Kinds)
            {
                var name = BookCores.NameOf(organization.Id, kind, organization.BookEdition);
                if (await CopyAsync(line, keys.Writer(name).CoreKey, stop) is { } copy)
                    books.Add(new RecoveredBook(kind, copy.Core, kind.IsPublic ? null : keys.Encryption(name)));
            }
        }
        catch (Exception fault) when (fault is PeerLostException or BookConflictException)
        {
            throw new UserError($"The books of {organization.Label} were not copied from {address}, and are not "
                + $"changed. {fault.Message} Try again, or name another witness.");
        }
        foreach (var entry in books.Count > 0 ? journal.EntriesOf(organization.Id) : [])
        {
            stop.ThrowIfCancellationRequested();
            books.ForEach(book => book.FromJournal.Add(entry));
        }
        return books;
    }

    // Each block is verified against our own signature before it is stored.
    private async Task<IBookCopy?> CopyAsync(IPeerLine line, CoreKey key, CancellationToken stop)
    {
        using var book = await line.OpenAsync(key, stop);
        if (book is not { Core.Head.LengthBlocks: > 0 }) return null;
        try { await book.CopyAllAsync(book.Core.Head.LengthBlocks, stop); }
        catch (PeerLostException) when (!line.Closed.IsCancellationRequested)
        {
            // The mirror itself may not have had all blocks when the node was lost. The command reports the gap.
        }
        return await peer.Copies.OpenAsync(key);
    }
}
