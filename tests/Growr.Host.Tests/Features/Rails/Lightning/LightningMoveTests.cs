using Growr.Actors.Common;
using Growr.Features.Core.Work;
using Growr.Features.Operating;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Rails.Lightning;

[Slow, Requires(Need.Node)]
public sealed class LightningMoveTests
{
    [Fact]
    public async Task The_connection_stays_behind_and_payouts_wait_for_the_task_about_the_host()
    {
        using var folder = new TestFolder();
        await using var peer = await WalletPeer.StartAsync();
        var (ours, payout) = await LeaveAsync(peer, folder.Path);
        await using var portal =
            await PortalNode.StartAsync(usual => LightningHouse.WithLightning(usual with { DataFolder = folder.Path }));
        var office = ours.Office with { Lender = new(portal.Api.Gate, ours.Office.Tenant) };
        ours = ours with { Portal = portal, Office = office };

        var wallets = portal.Node.Get<Wallets>();
        var wallet = Assert.Single(await wallets.OfAsync(office.Tenant, wallets.Named("LIGHTNING")!));
        Assert.DoesNotContain(wallet.Settings.Values, value => value.Contains("secret="));
        await office.DoAsync(new RetryRail("LIGHTNING"));
        await Wait.UntilAsync(async () => (await wallets.RowsAsync(office.Tenant, wallet.Kind))
            .Exists(row => row.Trouble == "The connection of this wallet stayed at the former host."));

        await ours.ConnectAsync(ours.Sim.Connection);
        await LightningTests.RefusedAsync("The former host could still pay out", () => ours.SendAsync(payout));
        await office.DoAsync(new FinishRestoreTask(RestoreTask.Host));
        await LightningTests.RefusedAsync("six hours", () => ours.SendAsync(payout));
    }

    private static async Task<(LightningOffice, PaymentKey)> LeaveAsync(WalletPeer peer, string to)
    {
        await using var portal = await PortalNode.StartAsync(LightningHouse.WithLightning);
        var ours = await LightningOffice.FoundAsync(portal, peer);
        var payout = await ours.OrderAsync();
        TestMove.Run(new(portal.Node.Settings.DataFolder), ours.Office.Tenant, new(to), portal.Clock);
        return (ours, payout);
    }
}
