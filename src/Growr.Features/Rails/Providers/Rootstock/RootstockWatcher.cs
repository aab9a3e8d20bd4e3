using System.Diagnostics;
using System.Text.Json;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Rootstock;

/// <summary>One poll for one organization: back to a block that is still on the chain, then forward.</summary>
internal sealed class RootstockWatcher(RootstockChain chain, Watch watch, CancellationToken stop)
{
    private const int BlocksAtOnceMax = 200;
    private static readonly TimeSpan ReadingMax = TimeSpan.FromSeconds(20), ClockMargin = TimeSpan.FromMinutes(30);

    /// <param name="addressesInAll">How many addresses the organizations of this process watch together.</param>
    public async Task<Sighted> PollAsync(int addressesInAll)
    {
        var tip = await chain.TipAsync(stop);
        var before = watch.Cursor is { } text
            ? JsonSerializer.Deserialize<RootstockCursor>(text)!
            : await StartAsync(tip);
        // A chain node that is catching up has taken nothing back.
        if (tip.Height < before.Height)
            throw RootstockChain.Behind();
        // Balances wait for a poll without new blocks, so that their failure holds up no other payment.
        var after = before.EndsWith(tip.Hash)
            ? await new BalanceSweep(chain, watch.Places, stop).GoOnAsync(before, addressesInAll)
            : await FollowAsync(before, tip);
        return new(JsonSerializer.Serialize(after.Trimmed()), after.NewsSince(before))
        {
            Height = after.Height,
            Trouble = after.Sweep.Trouble,
            HasMore = after.Height < tip.Height,
        };
    }

    private async Task<RootstockCursor> StartAsync(BlockHead tip)
    {
        var first = await Bisection.FirstAsync(0, Math.Max(1, tip.Height - RootstockCursor.Confirmations),
            async height => (await chain.HeadAsync(height, stop)).At + ClockMargin >= watch.Since);
        return RootstockCursor.At(await chain.HeadAsync(first - 1, stop));
    }

    private async Task<RootstockCursor> FollowAsync(RootstockCursor cursor, BlockHead tip)
    {
        var (known, began) = (cursor.Height, Stopwatch.GetTimestamp());
        while (!cursor.EndsWith(tip.Parent)
            && !cursor.EndsWith((await chain.SharedHeadAsync(cursor.Height, stop)).Hash))
            cursor = cursor.Back();
        // Never stops below the former height, which would take confirmations from payments that have not moved.
        while (cursor.Height < Math.Min(tip.Height, known + BlocksAtOnceMax)
            && (cursor.Height <= known || Stopwatch.GetElapsedTime(began) < ReadingMax))
        {
            var head = cursor.Height + 1 == tip.Height ? tip : await chain.SharedHeadAsync(cursor.Height + 1, stop);
            var block = await chain.BlockAsync(head, stop);
            cursor = cursor.Next(head, await PaymentsAsync(block), hasCall: block.Transactions.Any(one =>
                watch.Places.TryGetValue(one.To, out var place) && place.Wallet == 0));
        }
        return cursor;
    }

    private async Task<List<Sighting>> PaymentsAsync(ChainBlock block)
    {
        var (own, found) = (new OwnTransfers(watch.Places), new List<Sighting>());
        foreach (var one in block.Transactions.Where(one => own.MayBeIn(one, block)))
            found.AddRange(own.In(one, await chain.ReceiptAsync(block.Head, one, stop))
                .Select(payment => payment with { At = block.Head.At }));
        return found;
    }
}
