using System.Diagnostics;
using System.Numerics;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>
/// Finds RBTC that a contract has sent, which no transaction or log shows. It looks for the blocks in which an address
/// has changed, and reports what their transactions do not explain. The proof is the block, so it is the same however
/// often, and in whatever portions, the chain is read.
/// </summary>
internal sealed class BalanceSweep(
    RootstockChain chain, IReadOnlyDictionary<string, WatchedPlace> places, CancellationToken stop)
{
    // An address costs two to four requests, so passes get rarer as addresses are added, down to about one a day.
    private const int BlocksPerAddress = 2, BlocksMin = 60, BlocksMax = 3_000;
    private const int AddressesAtOnceMax = 50;
    private static readonly TimeSpan PortionMax = TimeSpan.FromSeconds(10);

    private readonly List<FoundPayment> _found = [];

    /// <summary>Does the next portion, if one is due.</summary>
    public async Task<RootstockCursor> GoOnAsync(RootstockCursor cursor, int addressesInAll)
    {
        var (sweep, confirmed) = (cursor.Sweep, cursor.Height - RootstockCursor.Confirmations + 1);
        if (sweep.From == sweep.To
            && confirmed - sweep.From >= Math.Clamp(addressesInAll * BlocksPerAddress, BlocksMin, BlocksMax))
            sweep = sweep with { To = confirmed };
        if (sweep.From == sweep.To || sweep.Tip == cursor.Height)
            return cursor;
        try
        {
            sweep = await PortionAsync(sweep with { Trouble = null }, cursor.Calls);
        }
        // It stays in the cursor, or the next block would end the warning.
        catch (RailTroubleException trouble)
        {
            return cursor with { Sweep = sweep with { Trouble = trouble.Message, Tip = cursor.Height } };
        }
        // Balances are asked for by height, so they must still be those of the cursor's fork.
        return cursor.EndsWith((await chain.HeadAsync(cursor.Height, stop)).Hash)
            ? cursor with
            {
                Sweep = sweep with { Tip = cursor.Height },
                Found = [.. cursor.Found.UnionBy(_found, one => one.Payment.Proof)],
            }
            : throw RootstockRpc.Inconsistent();
    }

    private async Task<Sweep> PortionAsync(Sweep sweep, IEnumerable<long> calls)
    {
        var began = Stopwatch.GetTimestamp();
        var addresses = places.Keys
            .Where(one => string.CompareOrdinal(one, sweep.Address) >= 0).Order(StringComparer.Ordinal)
            .Take(AddressesAtOnceMax + 1).ToList();
        foreach (var (index, address) in addresses.Index())
            for (var at = address == sweep.Address ? sweep.Reached : sweep.From; at < sweep.To;)
            {
                if (index == AddressesAtOnceMax || Stopwatch.GetElapsedTime(began) > PortionMax)
                    return sweep with { Address = address, Reached = at };
                var to = places[address].Wallet == 0 ? NextStop(calls, at, sweep.To) : sweep.To;
                at = await PassChangeAsync(address, at, to);
            }
        return Sweep.DoneUpTo(sweep.To);
    }

    /// <summary>A contract's balance can return to an earlier one, so each block with a call is compared alone.
    /// </summary>
    private static long NextStop(IEnumerable<long> calls, long from, long to) =>
        calls.SelectMany(call => new[] { call - 1, call }).Where(height => height > from).Append(to).Min();

    /// <summary>Examines the next block that changes an address, and returns how far the address is done.</summary>
    private async Task<long> PassChangeAsync(string address, long from, long to)
    {
        // LIMIT: RBTC that came and left a contract is not seen if it left in the same block, or at the call of another
        // contract. Only a chain node that traces each block shows that.
        var last = await chain.StateAsync(address, to, stop);
        var first = last == default ? last : await chain.StateAsync(address, from, stop);
        if (first == last)
            return to;
        var height = await Bisection.FirstAsync(
            from, to, async at => await chain.StateAsync(address, at, stop) != first);
        var head = await chain.HeadAsync(height, stop);
        var surplus = (await chain.StateAsync(address, height, stop)).Balance - first.Balance
            - await ExplainedAsync(address, head);
        // Without its transaction nobody knows who has sent it, or whether an admin has entered it already.
        if (surplus.Sign > 0)
            _found.Add(new(height,
                new($"{head.Hash}:{address[^12..]}", address, TokenAmount.RootstockBitcoin, $"{surplus}", 0)
                {
                    At = head.At,
                    IsUnsure = true,
                }));
        return height;
    }

    private async Task<BigInteger> ExplainedAsync(string address, BlockHead head)
    {
        var (block, change) = (await chain.BlockAsync(head, stop), BigInteger.Zero);
        foreach (var one in block.Transactions.Where(one => one.From == address || one.To == address))
        {
            var receipt = await chain.ReceiptAsync(head, one, stop);
            var value = receipt.Moved.Count > 0 ? one.Value : 0;
            change += (one.To == address ? value : 0) - (one.From == address ? value + receipt.Fee : 0);
        }
        return change;
    }
}
