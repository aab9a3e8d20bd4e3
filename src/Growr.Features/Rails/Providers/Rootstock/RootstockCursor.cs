using System.Collections.Immutable;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>How far an organization has read, and all that a reorganization could take back. It is stored.</summary>
/// <param name="Height">The last block that was read.</param>
/// <param name="Marks">The ends of the hashes of the last blocks, oldest first.</param>
/// <param name="Found">The payments in those blocks.</param>
/// <param name="Sweep">How far balances were compared.</param>
internal sealed record RootstockCursor(
    long Height, ImmutableList<string> Marks, ImmutableList<FoundPayment> Found, Sweep Sweep)
{
    public const int Confirmations = 12, BlocksKept = 144;

    // Anybody can call an address, and the cursor is stored with each block.
    private const int CallsMax = 200;

    /// <summary>
    /// The blocks with a transaction to a typed address. If that is a contract, it may have sent RBTC there without a
    /// nonce.
    /// </summary>
    public ImmutableSortedSet<long> Calls { get; init; } = [];

    public static RootstockCursor At(BlockHead head) =>
        new(head.Height, [MarkOf(head.Hash)], [], Sweep.DoneUpTo(head.Height));

    public bool EndsWith(string hash) => Marks[^1] == MarkOf(hash);

    /// <summary>Without its last block, which is no longer on the chain.</summary>
    public RootstockCursor Back() => Marks.Count == 1
        ? throw new RailTroubleException("Rootstock has replaced more blocks than the node remembers. Ask the "
            + "operator to check the Rootstock node, then have the chain read again.")
        : new(Height - 1, Marks.RemoveAt(Marks.Count - 1), Found.RemoveAll(one => one.Height == Height),
            Sweep.To < Height ? Sweep : Sweep.DoneUpTo(Math.Min(Sweep.From, Height - 1)))
        {
            Calls = Calls.Remove(Height),
        };

    public RootstockCursor Next(BlockHead head, IEnumerable<Sighting> payments, bool hasCall) => EndsWith(head.Parent)
        ? new(head.Height, Marks.Add(MarkOf(head.Hash)),
            Found.AddRange(payments.Select(one => new FoundPayment(head.Height, one))), Sweep)
        {
            Calls = hasCall ? Calls.Add(head.Height) : Calls,
        }
        : throw RootstockRpc.Inconsistent();

    /// <summary>What is gone, what is new, and what has other confirmations.</summary>
    public List<Sighting> NewsSince(RootstockCursor before) =>
    [
        .. before.Standing().ExceptBy(Found.Select(one => one.Payment.Proof), one => one.Proof)
            .Select(one => one with { Confirmations = 0, IsGone = true }),
        .. Standing().Except(before.Standing()),
    ];

    public RootstockCursor Trimmed() => this with
    {
        Marks = [.. Marks.TakeLast(BlocksKept)],
        Found = Found.RemoveAll(one => one.Height <= Height - BlocksKept),
        Calls = [.. Calls.Where(height => height > Sweep.From).Take(CallsMax)],
    };

    private IEnumerable<Sighting> Standing() => Found.Select(one =>
        one.Payment with { Confirmations = (int)Math.Min(Height - one.Height + 1, Confirmations) });

    private static string MarkOf(string hash) => hash[^20..];
}

internal sealed record FoundPayment(long Height, Sighting Payment);

/// <summary>One pass over all addresses, in their order, that compares their balances at two heights.</summary>
/// <param name="From">All addresses are done up to this block.</param>
/// <param name="To">The same as <paramref name="From"/> between two passes.</param>
/// <param name="Address">Those before it are done.</param>
/// <param name="Reached">How far that address is done.</param>
/// <param name="Tip">The newest block at the last portion. The next portion waits for another.</param>
internal sealed record Sweep(long From, long To, string Address, long Reached, long Tip)
{
    /// <summary>Why the last portion has failed; null if it has not.</summary>
    public string? Trouble { get; init; }

    public static Sweep DoneUpTo(long height) => new(height, height, "", height, 0);
}
