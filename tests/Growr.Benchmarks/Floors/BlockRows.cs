using System.Diagnostics;
using Growr.Benchmarks.Workloads;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using NBitcoin;

namespace Growr.Benchmarks.Floors;

/// <summary>
/// What a block of Bitcoin costs: one poll of a node, from asking for the tip to the stored arrival. Each side is a
/// node in this process with a chain of its own, so each fetches and parses every block.
/// </summary>
internal static class BlockRows
{
    public const string Group = "blocks";

    public static Task ByAddressesAsync(Bench bench)
    {
        var (transactions, many) = (bench.Pick(5_000, 500), bench.Pick(100_000, 1_000));
        return WithAsync(bench, many, large => WithAsync(bench, 100, small => new Floor(2, 1.1).RowAsync(
            $"block of {transactions}: {many} addresses beside 100", "ms",
            () => Costs.InTurnsAsync([large, small], bench.Pick(21, 3), side => PollAsync(side, transactions)),
            bench.Stop)));
    }

    private static async Task<double> PollAsync(Side side, int transactions)
    {
        var (lender, chain, addresses) = side;
        var block = chain.Make(transactions, addresses[^(chain.Height + 1)]);
        GC.Collect();
        var began = Stopwatch.StartNew();
        chain.Add(block);
        await lender.Gate.Get<WalletWatcher>().PollAsync(lender.Tenant);
        began.Stop();
        return (await lender.AskAsync(new GetPayments { First = 100 })).Edges.Count() == chain.Height
            ? began.Elapsed.TotalMilliseconds
            : throw new RunFailedException("The payment in the block was not found.");
    }

    private static async Task WithAsync(Bench bench, int count, Func<Side, Task> work)
    {
        await using var chain = new PlayedChain();
        await using var node = await Nodes.StartAsync(
            new NodeSettings { DataFolder = bench.Site.NewFolder(), Http = new(System.Net.IPAddress.Loopback, 0) }
                .With(new BitcoinSettings(chain.Url, BitcoinNetwork.Regtest)));
        await node.ServeAsync();
        var lender = await Lender.FoundAsync(node.Get<Gate>());
        var wallet = await ConnectAsync(lender);
        var addresses = Enumerable.Range(0, count).Select(_ => PlayedChain.NewAddress()).ToList();
        await node.Get<AccountsStore>().DoAsync(async db =>
        {
            var line = await db.ChangePlacesAsync(wallet.Tenant, wallet.Kind, wallet.Number, node.Now);
            foreach (var (at, address) in addresses.Index())
            {
                var row = db.AddPlace(line, address);
                (row.Wallet, row.Branch, row.Number) = (wallet.Number, Branch.Loans, AfterLookAhead + at);
                (row.KeyId, row.AddedIn) = (wallet.Keys[Branch.Loans], line.PlacesVersion);
            }
            return true;
        });
        await node.Get<WalletWatcher>().PollAsync(lender.Tenant);
        await work(new(lender, chain, addresses));
    }

    private static async Task<Wallet> ConnectAsync(Lender lender)
    {
        var rail = lender.Gate.Get<BitcoinRail>();
        var settings = rail.Settings.ToDictionary(
            one => one.Name, _ => $"wpkh([00000000]{new ExtKey().Neuter().ToString(Network.RegTest)}/0/*)");
        var first = (await rail.CheckAsync(settings, default)).Keys;
        var proposed = await lender.DoAsync(
            new ConnectRail(rail.Name, null, [.. settings.Select(one => new RailSetting(one.Key, one.Value))]));
        await lender.DoAsync(
            new ConfirmRail(rail.Name, proposed.Wallet!.Proposal!.Id, first[Branch.Capital], first[Branch.Loans]),
            lender.SecondAdmin);
        return (await lender.Gate.Get<Wallets>().CurrentAsync(lender.Tenant, rail))!;
    }

    private sealed record Side(Lender Lender, PlayedChain Chain, List<string> Addresses);

    private const int AfterLookAhead = 100;
}
