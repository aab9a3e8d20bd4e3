using System.Diagnostics;
using System.Text.Json;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.Relays;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Rails.Lightning;

[Requires(Need.Node, Need.Deep)]
public sealed class ElectrumTests
{
    [Fact]
    public async Task Real_payments_between_two_Lightning_nodes_pay_a_loan_out_and_repay_it()
    {
        using var folder = new TestFolder();
        await using var relay = await TestRelay.StartAsync();
        await using var peer = await WalletPeer.StartAsync("deep/nwc-electrum.mjs",
            folder.Path, $"{relay.Url}", $"{FreePort.Find()}", $"{FreePort.Find()}", $"{FreePort.Find()}");
        await using var portal = await PortalNode.StartAsync(
            usual => LightningHouse.WithLightning(usual with { Clock = TimeProvider.System }));
        var ours = await LightningOffice.FoundAsync(portal, peer);
        var (key, before, watch) = (await ours.OrderAsync(60_000), await BalancesAsync(), Stopwatch.StartNew());

        var loan = (await ours.SendAsync(key)).LoanKey;
        await UntilAsync(async () => (await ours.PayoutAsync(key)).Status == PayoutStatus.Paid);
        var (sent, paidIn) = (await ours.PayoutAsync(key), watch.Elapsed);
        await UntilAsync(async () => (await BalancesAsync()).SequenceEqual([before[0] - 60_000, before[1] + 60_000]));

        var invoice = await ours.InvoiceAsync(loan, 60_000);
        watch.Restart();
        var paid = await peer.SendAsync("pay", new { invoice });
        // The node must find it by its own polling.
        await UntilAsync(async () => (await ours.Office.RepaidAsync(loan)).MinorUnits == 60_000);
        var bookedIn = watch.Elapsed;
        await UntilAsync(async () => (await BalancesAsync()).SequenceEqual(before));

        var proof = Assert.Single(await ours.Office.PaymentsAsync()).Proof;
        Assert.True(Bolt11.IsPreimage($"{paid.GetProperty("preimage")}", proof));
        Assert.Equal(LoanStatus.Repaid, (await ours.Office.Lender.LoanAsync(loan)).Status);
        Assert.Empty((await ours.Office.AskAsync(new ListUnknownSpends())).Edges);
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"interop: Lightning between two Electrum nodes: {sent.Amount} paid out in {paidIn.TotalSeconds:F1} s "
            + $"(fee {sent.Fee}), repaid and booked in {bookedIn.TotalSeconds:F1} s; "
            + $"the channel is back at {before[0]} and {before[1]} sat");

        async Task<long[]> BalancesAsync() => (await peer.SendAsync("balances")).Deserialize<long[]>()!;

        Task UntilAsync(Func<Task<bool>> holds) => Wait.UntilAsync(holds, () => $"{portal.Log}");
    }
}
