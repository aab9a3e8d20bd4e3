using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Rails.Lightning;

[Requires(Need.Node, Need.Browser, Need.Deep)]
[Collection(typeof(InBrowser))]
public sealed class LightningPageTests(LightningHouse house, Chromium chromium) : LightningTests(house)
{
    [Fact]
    public async Task Pages_never_show_the_connection_again_and_Today_shows_a_silent_wallet()
    {
        await BeginAsync();
        await using var admin = await Visitor.ComeAsync(chromium, Ours.Portal, "en", null, hasScripts: false);
        var invited = await Office.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = "grace@ahero.example" }));
        await admin.GoAsync($"join/{invited.Otp}");
        await admin.SendAsync(
            "join", "contact=grace@ahero.example", $"secret={WalletOffice.Password}", $"again={WalletOffice.Password}");
        await admin.GoAsync("office/money/wallets");
        foreach (var (limit, words) in ((string, string)[])[("many", "whole satoshis"), ("5000", "stays the same")])
        {
            await admin.SendAsync("connect:LIGHTNING", $"connection={Sim.Connection}", $"payoutsUpTo={limit}");
            Assert.Contains(words, await admin.TextAsync(), StringComparison.Ordinal);
            Assert.DoesNotContain(Sim.Connection[^64..], await admin.Page.ContentAsync(), StringComparison.Ordinal);
        }

        await Sim.ModeAsync(new { silent = true, hangsUp = true });
        await Office.PollAsync();
        await admin.GoAsync("office");
        Assert.Matches("Lightning: Silent since .* locked", await admin.TextAsync());
    }
}
