using Growr.Features.Investing;
using Growr.Host.Tests.Features.Escrow;
using Growr.Host.Tests.Features.Rails.Bitcoin;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>An escrow from its opening to its claim, by the forms of both sides.</summary>
internal static class EscrowScenes
{
    public static async Task PlayAsync(FormWalk walk)
    {
        await using var chain = new RegtestChain();
        await chain.InitializeAsync();
        await using var node = await PortalNode.StartAsync(usual => usual.With(chain.Settings));
        var deal = await EscrowDeal.MakeAsync(chain, node.Api.Gate);
        var (scene, project) = (await new Scene(walk, node, deal.Office.Lender).OpenAsync(), deal.Office.Project);
        var (own, office) = ($"invest/projects/{project}/intent", $"office/projects/{project}/investors");
        await scene.SendAsync(
            deal.Investor, own, "escrowOpen", $"investorKey={await deal.KeyAsync(EscrowParty.Investor)}");
        await deal.CountersignAsync();
        await deal.DepositAsync(110_000);
        await scene.SendAsync(deal.Investor, own, "escrowRefund", "kind=Refund", "feeRate=5");
        await scene.SendAsync(scene.Admin, office, "escrowClaim", "feeRate=5");
        var psbt = (await deal.MineAsync(0)).Transfers[0].Psbt;
        (await (await scene.BrowserAsync(deal.Investor)).GetAsync(own)).Says(psbt);
        await scene.SendAsync(
            scene.Admin, office, "escrowSign", $"psbt={await deal.SignedAsync(psbt, EscrowParty.Organization)}");
        await scene.SendAsync(
            deal.Investor, own, "escrowSign", $"psbt={await deal.SignedAsync(psbt, EscrowParty.Investor)}");
        await deal.MineAsync(3);
        (await (await scene.BrowserAsync()).GetAsync(office)).Says("Claimed for the project");
    }
}
