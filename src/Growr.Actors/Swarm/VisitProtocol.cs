using System.Net;
using Growr.Actors.Common;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Swarm;

/// <summary>How a node of a network reaches others, and is reached. Safe for many threads.</summary>
public interface IPeerNetwork
{
    /// <summary>The key that this process proves in handshakes.</summary>
    PublicKey OwnKey { get; }

    /// <summary>Says who answers calls from now on. With null, as at the start, their channel is rejected.</summary>
    void AnswerWith(IPeerCalls? calls);

    /// <summary>Dials once, and returns when the peer has proven its key. Followed cores are not opened.</summary>
    /// <exception cref="PeerLostException">The peer was not reached.</exception>
    Task<IPeerLine> DialAsync(IPEndPoint address, CancellationToken stop);

    /// <summary>The same through the DHT.</summary>
    /// <exception cref="PeerLostException">The peer was not reached, or this node is not in the DHT.</exception>
    Task<IPeerLine> DialAsync(PublicKey peer, CancellationToken stop);

    /// <summary>Announces this process in the DHT under the discovery key of a topic, if it is in the DHT.</summary>
    void Announce(CoreKey topic);

    /// <summary>Searches the DHT once for those who have announced a topic, and dials none of them.</summary>
    Task<IReadOnlyList<PublicKey>> FindAsync(CoreKey topic, CancellationToken stop);
}

/// <summary>One connection, on either side. Disposing it hangs up. Safe for many threads.</summary>
public interface IPeerLine : IDisposable
{
    PublicKey PeerKey { get; }

    IPEndPoint Endpoint { get; }

    /// <summary>Ends with the connection.</summary>
    CancellationToken Closed { get; }

    /// <summary>Calls the peer that we have dialled.</summary>
    /// <exception cref="PeerLostException">The connection ended, takes no calls, or gave no answer in time.</exception>
    Task<CallAnswer> CallAsync(string method, ReadOnlyMemory<byte> json, CancellationToken stop);

    /// <summary>Lets this peer alone open a core that is not shared. Disposing the result closes the core.</summary>
    IDisposable Allow(ICoreReader core);

    /// <summary>
    /// Opens our copy of a book on this connection alone, and compares the two. When it returns, the copy has the
    /// peer's head if that is longer. No block is copied yet.
    /// </summary>
    /// <returns>Null if the peer does not serve the book.</returns>
    /// <exception cref="PeerLostException">The connection ended, or the peer stalls.</exception>
    /// <exception cref="BookConflictException">The peer's book contradicts our copy, or was cut back.</exception>
    Task<IVisitedBook?> OpenAsync(CoreKey book, CancellationToken stop);
}

/// <summary>Answers the calls of peers.</summary>
public interface IPeerCalls
{
    /// <param name="from">The same object for all calls of one connection.</param>
    /// <param name="method">As the peer wrote it.</param>
    /// <param name="json">Not checked yet.</param>
    Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json);

    /// <summary>Hears that a connection ends because its peer broke the protocol. It must not wait.</summary>
    void Dropped(IPeerLine line) { }
}

/// <summary>What a call gives.</summary>
public abstract record CallAnswer
{
    private CallAnswer() { }

    public sealed record Value(ReadOnlyMemory<byte> Json) : CallAnswer;

    /// <summary><c>REQUEST_ERROR</c>. Only code, message and field travel.</summary>
    public sealed record Refused(Refusal Refusal) : CallAnswer;

    /// <summary><c>UNKNOWN_METHOD</c>.</summary>
    public sealed record UnknownMethod : CallAnswer;

    /// <summary><c>DECODE_ERROR</c>.</summary>
    public sealed record NotDecoded : CallAnswer;
}

/// <summary>Our copies of the books of other nodes. They only grow, and stay readable after a conflict.</summary>
public interface IBookCopies
{
    /// <returns>Null if we have no copy.</returns>
    Task<IBookCopy?> OpenAsync(CoreKey book);

    /// <summary>Lets every peer read our copy, until this process ends or the copy is deleted.</summary>
    Task ServeAsync(CoreKey book);

    /// <summary>Removes our copy from the disk. A book of our own is never removed.</summary>
    Task DeleteAsync(CoreKey book);
}

/// <summary>Our copy of a book. It is closed when its last user has disposed it.</summary>
public interface IBookCopy : IDisposable
{
    /// <summary>Any visit can lengthen it. A damaged block reads as missing, and the copy is then dropped.</summary>
    ICoreReader Core { get; }

    /// <summary>The copy at the newest signed head at which the rows of a prefix were copied; null if none.</summary>
    ICoreReader? WithRows(string prefix);
}

/// <summary>Our copy of a book while it is open to one peer. Methods fail as <see cref="IPeerLine.OpenAsync"/> does.
/// </summary>
public interface IVisitedBook : IBookCopy
{
    /// <summary>How much the peer has sent of it since it was opened.</summary>
    long ReceivedBytes { get; }

    /// <summary>Copies the blocks that a reader passes for the rows below a prefix, and no others.</summary>
    /// <param name="prefix">What the keys of the rows begin with.</param>
    /// <param name="lengthBlocks">The length of the book at which the rows are read.</param>
    /// <param name="bytesMax">The most that these blocks may have, those that are held included.</param>
    /// <param name="stop">Ends the copying.</param>
    /// <returns>False if that takes more bytes.</returns>
    /// <exception cref="Hypercore.Bee.BeeCorruptException">The blocks are not those of a book.</exception>
    Task<bool> CopyRowsAsync(string prefix, ulong lengthBlocks, long bytesMax, CancellationToken stop);

    /// <summary>Copies all blocks below a length.</summary>
    Task CopyAllAsync(ulong lengthBlocks, CancellationToken stop);

    /// <summary>Copies what it takes to know the tree hash at a length: at most one block.</summary>
    Task CopyTreeAsync(ulong lengthBlocks, CancellationToken stop);

    /// <summary>Returns when the copy has a head beyond a length, however long that takes.</summary>
    Task GrownAsync(ulong lengthBlocks, CancellationToken stop);
}

/// <summary>A peer was not reached, or does not answer any more.</summary>
public sealed class PeerLostException(string message) : IOException(message);

/// <summary>The writer of a book has signed two histories. Either proof has been verified.</summary>
public sealed class BookConflictException(CoreKey book) : Exception($"The book {book} has two histories.")
{
    public CoreKey Book => book;

    /// <summary>Two signed logs that contradict each other.</summary>
    public CoreConflict? Evidence { get; init; }

    /// <summary>A signed head whose fork is not 0.</summary>
    public LogHead? CutHead { get; init; }
}
