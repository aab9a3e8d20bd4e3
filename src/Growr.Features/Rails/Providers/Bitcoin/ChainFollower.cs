using System.Diagnostics;
using Growr.Features.Core.Store;

namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// Follows the chain for a set of addresses of one organization. What it finds is stored together with its position,
/// and reported until the caller comes back with the cursor of that report. One poll runs at a time; of two processes
/// that poll during a take-over, the later one stores nothing.
/// </summary>
/// <param name="chain">Shared by the process.</param>
/// <param name="store">Where it keeps its rows.</param>
/// <param name="tenant">Whose addresses.</param>
/// <param name="name">Tells the followers of one organization apart.</param>
internal sealed class ChainFollower(BitcoinChain chain, AccountsStore store, TenantId tenant, string name)
{
    private long _mempoolRead;

    public ChainRecords Records { get; } = new(store, tenant.Value, name, chain.Network);

    /// <summary>Without it, reading stops at blocks that were pruned before they were read.</summary>
    public PrunedBlocks? Pruned { get; set; }

    /// <param name="cursor">Of the last news that were dealt with. The blocks after it are read again, also if they
    /// were read before. Null reports everything, and accepts a reorganization of any depth.</param>
    /// <param name="since">Without a cursor, reading begins no later than this.</param>
    /// <param name="isWatched">Takes an address as <see cref="BitcoinNetworks.Canonical"/> writes it.</param>
    /// <param name="stop">Ends the waiting.</param>
    /// <exception cref="ChainException">The chain cannot be read. Nothing has changed.</exception>
    public async Task<ChainNews> PollAsync(
        string? cursor, DateTimeOffset since, Func<string, bool> isWatched, CancellationToken stop)
    {
        var told = cursor is null ? null : ChainCursor.Parse(cursor);
        for (var tries = 0; tries < TriesMax; tries++)
            if (await TryPollAsync(told, since, isWatched, stop) is { } news)
                return news;
        throw new ChainException(ChainFault.Unreadable);
    }

    /// <returns>Null if the chain or the stored position has changed meanwhile.</returns>
    private async Task<ChainNews?> TryPollAsync(
        ChainCursor? told, DateTimeOffset since, Func<string, bool> isWatched, CancellationToken stop)
    {
        var tip = await chain.TipAsync(stop);
        var from = told?.ReadHeight ?? await chain.HeightBeforeAsync(since, tip, stop);
        var (version, trail) = await Records.PositionAsync() ?? new(0, new([await chain.MarkAsync(from, stop)]));
        var fork = await ForkAsync(trail, tip, isAccepted: told is null, stop);
        var changes = new ChainChanges(trail.MoveTo(fork)) { LostAbove = fork == trail.Last ? null : fork.Height };
        // Pruned blocks that were read once must not stop the reading for ever.
        if (from < fork.Height) from = Math.Max(from, await chain.OldestHeightAsync(stop) - 1);
        var start = from < fork.Height ? await chain.MarkAsync(from, stop) : fork;
        if (Pruned is not null && start != tip && await chain.OldestHeightAsync(stop) - 1 is var lastPruned
            && lastPruned > start.Height)
            await Pruned.PassAsync(changes, start = await chain.MarkAsync(lastPruned, stop), stop);
        if (await ReadBlocksAsync(changes, start, tip, isWatched, stop) is not { } read) return null;
        // The tip gives the confirmations, so what was read must lead to it.
        if (read != tip && !await IsOnChainAsync(tip, tip, stop)) return null;
        var mempoolRead = read == tip ? await ReadMempoolAsync(changes, isWatched, stop) : _mempoolRead;
        // A transaction also leaves the mempool when it is mined.
        if (changes.Gone.Count > 0 && await chain.TipAsync(stop) != tip) changes.Gone.Clear();
        var isChanged = changes.Trail.Last != trail.Last || changes.Found.Count + changes.Gone.Count > 0;
        if (isChanged && !await Records.StoreAsync(version++, changes)) return null;
        _mempoolRead = mempoolRead;
        var next = new ChainCursor(version, read.Height, tip.Height);
        return new($"{next}", next == told ? [] : await Records.NewsAsync(told, tip.Height), read.Height, read == tip);
    }

    /// <summary>The newest block that was read and is still on the chain.</summary>
    private async Task<BlockMark> ForkAsync(ChainTrail trail, BlockMark tip, bool isAccepted, CancellationToken stop)
    {
        if (trail.Last == tip) return tip;
        // A node that was restored or replaced lacks our last blocks, which takes no money back.
        if (tip.Height < trail.Last.Height && !await chain.HasRejectedAsync(trail.Last, stop))
            throw new ChainException(ChainFault.Behind);
        if (await IsOnChainAsync(trail.Last, tip, stop)) return trail.Last;
        var lowest = trail.Last.Height - ChainTrail.DepthMax;
        // With the blocks of our transactions among the marks, none above the fork is still on the chain.
        var marks = trail.Marks.Concat(await Records.BlocksAsync(isAccepted ? 0 : lowest)).Distinct();
        foreach (var mark in marks.Where(one => isAccepted || one.Height >= lowest).OrderBy(one => -one.Height))
            if (await IsOnChainAsync(mark, tip, stop))
                return mark;
        if (!isAccepted && trail.Marks[0].Height <= lowest) throw new ChainException(ChainFault.TooDeep);
        var belowAll = marks.Min(mark => mark.Height) - ChainTrail.DepthMax;
        return await chain.MarkAsync(Math.Clamp(belowAll, 0, tip.Height), stop);
    }

    private async Task<bool> IsOnChainAsync(BlockMark mark, BlockMark tip, CancellationToken stop) =>
        mark.Height <= tip.Height && await chain.HashAtAsync(mark.Height, stop) == mark.Hash;

    /// <returns>The last block that was read; null if the chain has changed meanwhile.</returns>
    private async Task<BlockMark?> ReadBlocksAsync(
        ChainChanges changes, BlockMark read, BlockMark tip, Func<string, bool> isWatched, CancellationToken stop)
    {
        var (bytes, began) = (0, Stopwatch.StartNew());
        while (read.Height < tip.Height && bytes < PollBytesMax && began.Elapsed < PollTimeMax)
        {
            var mark = read.Height + 1 == tip.Height ? tip : await chain.MarkAsync(read.Height + 1, stop);
            var block = await chain.BlockAsync(mark.Hash, stop);
            var last = changes.Trail.Last;
            if (block.Previous != read.Hash || (mark.Height == last.Height && mark != last)) return null;
            foreach (var found in block.Transactions.Where(one => one.Addresses.Any(isWatched)))
                changes.Found[found.Id] =
                    new(found, await IsOwnAsync(found, mark.Hash, changes, isWatched, stop), mark, block.At);
            if (mark.Height > last.Height) changes.Trail = changes.Trail.MoveTo(mark);
            (read, bytes) = (mark, bytes + block.SizeBytes);
        }
        return read;
    }

    /// <returns>The number of the last waiting transaction that was looked at.</returns>
    private async Task<long> ReadMempoolAsync(
        ChainChanges changes, Func<string, bool> isWatched, CancellationToken stop)
    {
        var waiting = await chain.Mempool.AfterAsync(_mempoolRead, stop);
        var ours = waiting.Where(one => one.Addresses.Any(isWatched)).Select(one => one.Id)
            .Except(changes.Found.Keys).ToList();
        var open = (await Records.UnconfirmedAsync(changes.LostAbove)).Except(changes.Found.Keys).ToList();
        var lacking = await chain.Mempool.LacksAsync(ours.Union(open), stop);
        changes.Gone.AddRange(open.Intersect(lacking));
        foreach (var id in ours.Except(open).Except(lacking).Take(PollWaitingMax))
            if (await chain.FindAsync(id, null, stop) is { } found)
                changes.Found[id] = new(found, await IsOwnAsync(found, null, changes, isWatched, stop));
        return waiting is [.., var last] ? last.Number : _mempoolRead;
    }

    /// <summary>Whether it spends from a watched address; null if the node cannot tell.</summary>
    private async Task<bool?> IsOwnAsync(ChainTransaction found,
        string? block, ChainChanges changes, Func<string, bool> isWatched, CancellationToken stop)
    {
        var inputs = await chain.InputsAsync(found, block, stop);
        if (inputs.Any(input => input.Address is { } address && isWatched(address))) return true;
        var isUnclear = false;
        foreach (var input in inputs.Where(input => input.Address is null))
        {
            var id = ChainTransaction.Split(input.Coin).Id;
            var earlier = changes.Found.GetValueOrDefault(id)?.Transaction
                ?? (await Records.FindAsync(id))?.Transaction;
            var spent = earlier?.Outputs.FirstOrDefault(output => output.Coin == input.Coin);
            if (spent?.Address is { } address && isWatched(address)) return true;
            isUnclear |= spent is null;
        }
        return isUnclear ? null : false;
    }

    // About half of the blocks that are kept, so that organizations which catch up together share them.
    private const int PollBytesMax = 8_000_000;
    private const int PollWaitingMax = 500;
    private const int TriesMax = 3;
    private static readonly TimeSpan PollTimeMax = TimeSpan.FromSeconds(20);
}

/// <summary>What a poll reports.</summary>
/// <param name="Cursor">For the next poll, once all of this is dealt with.</param>
/// <param name="Seen">What is new or has changed, and each confirmation up to the sixth.</param>
/// <param name="Height">The last block that was read.</param>
/// <param name="IsAtTip">False if more blocks wait.</param>
internal sealed record ChainNews(string Cursor, IReadOnlyList<SeenTransaction> Seen, int Height, bool IsAtTip);

/// <param name="Transaction">It pays or spends from a watched address.</param>
/// <param name="Height">Its block; null if it waits or is gone.</param>
/// <param name="IsOwn">Whether it spends from a watched address; null if it has taproot inputs, and the Bitcoin
/// node cannot tell whose.</param>
/// <param name="IsGone">Whether it is neither in a block nor in the mempool. It may come again.</param>
internal sealed record SeenTransaction(ChainTransaction Transaction, int? Height, bool? IsOwn, bool IsGone)
{
    /// <summary>Those of a miner's reward begin when it can be spent.</summary>
    public int Confirmations { get; init; }

    /// <summary>The time of the first block that it was in.</summary>
    public DateTimeOffset? At { get; init; }
}
