using Growr.Actors.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Watching;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>The forms for wallets and the money in them.</summary>
internal static class WalletScenes
{
    public static async Task PlayAsync(FormWalk walk)
    {
        await using var house = new WalletHouse();
        var office = await house.OfficeAsync();
        var scene = await new Scene(walk, house.Portal, office.Lender).OpenAsync();
        await office.ConnectAsync("CHAIN", new() { ["xpub"] = "first" });
        await office.SourceAsync(FundingNetwork.Rootstock, address: MemoryRail.AddressAt("typed", default, 0));
        house.Rails.Chain.Tell(MemoryRail.Payment(MemoryRail.AddressAt("first", Branch.Loans, 5), 80_000));
        await office.PollAsync();
        await office.DoAsync(new ConnectRail("CHAIN", null, [new("xpub", "second")]));
        await scene.SeeAsync("office/money/wallets");

        var (loan, borrower) = await office.LoanAsync();
        await scene.SendAsync(borrower.Caller, $"my/pay/{loan}", "wallet");
        await scene.SendAsync(scene.Admin, $"office/loans/{loan}", "link");
        var (_, investor) = await office.IntentAsync(
            await office.SourceAsync(FundingNetwork.Rootstock), 90_000, MemoryRail.AddressAt("own", default, 0));
        await scene.SendAsync(investor, $"invest/projects/{office.Project}/intent", "announce");
    }
}
