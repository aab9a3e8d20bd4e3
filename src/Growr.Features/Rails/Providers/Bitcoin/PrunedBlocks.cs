namespace Growr.Features.Rails.Providers.Bitcoin;

/// <summary>
/// Makes up for blocks that the Bitcoin node deleted before they were read, as far as its unspent coins allow. The
/// search takes minutes, so it runs beside the polls, and begins again after a restart.
/// </summary>
internal sealed class PrunedBlocks(
    BitcoinChain chain, ChainRecords records, Func<int, Task<List<ChainInput>>> heldAt,
    Func<IEnumerable<string>> addresses)
{
    private Search? _search;

    /// <summary>Whether a transaction stands for whatever has left the addresses in pruned blocks.</summary>
    public static bool IsStandIn(ChainTransaction found) => found is { IsPart: true, Outputs: [] };

    /// <summary>Adds what has come and gone after the last block that was read, up to the last pruned one.</summary>
    /// <exception cref="ChainException">The search has not ended, or has failed.</exception>
    public async Task PassAsync(ChainChanges changes, BlockMark last, CancellationToken stop)
    {
        var read = changes.Trail.Last;
        var (unspent, sought) = await SearchAsync(read, stop);
        foreach (var made in unspent.Where(coin => coin.Height > read.Height && coin.Height <= last.Height)
            .GroupBy(coin => (ChainTransaction.Split(coin.Output.Coin).Id, coin.Height), coin => coin.Output))
        {
            var (id, block) = (made.Key.Id, await chain.MarkAsync(made.Key.Height, stop));
            // One that was seen in the mempool is known in full.
            var found = (await records.FindAsync(id))?.Transaction ?? ChainTransaction.Part(id, [], [.. made]);
            changes.Found[id] = new(found, null, block, await chain.TimeOfAsync(block, stop));
        }
        var explained = changes.Found.Values.SelectMany(one => one.Transaction.Inputs).Select(input => input.Coin)
            .Concat(unspent.Select(coin => coin.Output.Coin));
        var gone = (await heldAt(read.Height)).Where(coin => sought.Contains(coin.Address!))
            .ExceptBy(explained, coin => coin.Coin);
        changes.Found[last.Hash] =
            new(ChainTransaction.Part(last.Hash, [.. gone], []), true, last, await chain.TimeOfAsync(last, stop));
        changes.Trail = changes.Trail.MoveTo(last);
    }

    private async Task<(List<MinedCoin>, HashSet<string>)> SearchAsync(BlockMark read, CancellationToken stop)
    {
        if (_search?.After != read)
        {
            var sought = addresses().ToHashSet();
            _search = new(read, sought, chain.Scan.RunAsync(sought));
        }
        if (_search is not { Found.IsCompleted: true } search) throw new ChainException(ChainFault.Pruned);
        _search = null;
        return (await search.Found.WaitAsync(stop) ?? throw new ChainException(ChainFault.Pruned), search.Addresses);
    }

    private sealed record Search(BlockMark After, HashSet<string> Addresses, Task<List<MinedCoin>?> Found);
}
