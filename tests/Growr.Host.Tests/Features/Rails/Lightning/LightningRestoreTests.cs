using Growr.Actors.Common;
using Growr.Actors.Rails;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Rails.Lightning;

[Requires(Need.Node, Need.Deep)]
public sealed class LightningRestoreTests : IDisposable
{
    private readonly TestFolder _place = new();

    public void Dispose() => _place.Dispose();

    [Theory, EachWallet]
    public async Task A_restore_between_sending_and_settling_pays_once_and_loses_no_repayment(string profile)
    {
        await using var peer = await WalletPeer.StartAsync();
        var (ours, loan, key) = await LoseAsync(peer, profile);
        await RunAsync("restore", In("backup"), "--data", In("restored"));
        await using var portal = await StartAsync("restored");
        portal.Clock.Advance(TimeSpan.FromHours(3));
        var office = ours.Office with { Lender = new(portal.Api.Gate, ours.Office.Tenant) };
        ours = ours with { Portal = portal, Office = office };
        await ours.Sim.ModeAsync();
        await ours.ConnectAsync(ours.Sim.Connection);

        Assert.Equal(5000, await ours.ReviewAsync(loan, 5000));
        var lost = Assert.Single(await office.PaymentsAsync(), one => one.Status == ArrivalStatus.Unmatched);
        await office.DoAsync(new AssignArrival(lost.Key, loan));
        Assert.Equal(12_000, await ours.RepaidAsync(loan));

        // Electrum lists a payment only once it has arrived.
        await LightningTests.RefusedAsync(
            profile == "electrum" ? "six hours" : "money has left", () => ours.SendAsync(key));
        var hash = await ours.Sim.SettleAsync(Assert.Single(await ours.Sim.FetchedAsync()));
        await ours.PassAsync(10);
        var spend = Assert.Single((await office.AskAsync(new ListUnknownSpends())).Edges).Node;
        Assert.Equal((profile != "primal", profile != "coinos"), (spend.Proof == hash, spend.Confirmations == 1));
        await office.DoAsync(new ConfirmDisbursement(key, Proof: spend.Proof), office.Lender.SecondAdmin);
        await ours.PassAsync(1);
        Assert.Empty((await office.AskAsync(new ListUnknownSpends())).Edges);
        Assert.Single(await ours.Sim.PaidAsync());
    }

    // After the backup, an old and a new invoice are paid, and a payout leaves.
    private async Task<(LightningOffice, LoanKey, PaymentKey)> LoseAsync(WalletPeer peer, string profile)
    {
        await using var portal = await StartAsync("data");
        var ours = await LightningOffice.FoundAsync(portal, peer, profile);
        var (loan, _) = await ours.Office.LoanAsync();
        var (invoice, key) = (await ours.InvoiceAsync(loan, 5000), await ours.OrderAsync());
        await RunAsync("backup", "--data", In("data"), "--to", In("backup"));
        await ours.PassAsync(5);
        await ours.Sim.SettleAsync(invoice);
        await ours.Sim.SettleAsync(await ours.InvoiceAsync(loan, 7000));
        await ours.Sim.ModeAsync(new { pay = "pending" });
        await ours.SendAsync(key);
        return (ours, loan, key);
    }

    private Task<PortalNode> StartAsync(string folder) =>
        PortalNode.StartAsync(usual => LightningHouse.WithLightning(usual with { DataFolder = In(folder) }));

    private async Task RunAsync(params string[] arguments) => Assert.Equal(0, (await InProcess.RunAsync(
        [.. arguments, "--passphrase-file", _place.Write("passphrase", "four random words here")])).ExitCode);

    private string In(string name) => Path.Combine(_place.Path, name);
}
