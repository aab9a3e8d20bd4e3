using System.Net;
using System.Text;
using Growr.Actors.Common;
using Growr.Features.Core.Store;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Rails;

// Connecting the provider, and the addresses at which it reports.
public sealed partial class ArrivalTests
{
    [Fact]
    public async Task Settings_are_checked_tried_and_never_shown_or_stored_in_the_open()
    {
        var settings = new Dictionary<string, string>(MomoSim.MpesaSettings) { ["consumerSecret"] = "wrong" };
        await RefusesAsync(Codes.RailUnavailable, Lender.ConnectAsync(Daraja.Kind, house.Sim.Url, settings));
        settings.Remove("consumerSecret");
        await RefusesAsync(Codes.Validation, Lender.ConnectAsync(Daraja.Kind, house.Sim.Url, settings));
        await RefusesAsync(Codes.Forbidden, Lender.AskAsync(new ListRails(), Lender.Agent.Caller));
        settings["consumerSecret"] = " sim-secret\n";
        var again = await Lender.ConnectAsync(Daraja.Kind, house.Sim.Url, settings);
        Assert.All([again, .. await Lender.AskAsync(new ListRails())], one => Assert.Null(one.ConfirmationUrl));
        Assert.Equal(
            house.Rail.ConfirmationUrl, (await house.Sim.StateAsync()).GetProperty("confirmationUrl").GetString());
        Assert.All(again.Settings.Where(one => settings.ContainsKey(one.Name)),
            one => Assert.Equal(one.IsSecret, one.Value is null));
        var stored = await house.Gate.Get<AccountsStore>().DoAsync(db => Task.FromResult(db.Rails.Single().Setup!));
        Assert.DoesNotContain("sim-", Encoding.Latin1.GetString(System.Buffers.Text.Base64Url.DecodeFromChars(stored)));
    }

    [Fact]
    public async Task Reports_are_taken_only_from_the_named_callers_and_at_the_newest_address()
    {
        await using var own = await PhoneHouse.StartAsync();
        var connect = new ConnectRail("MPESA", $"{own.Sim.Url}",
            [.. MomoSim.MpesaSettings.Select(one => new RailSetting(one.Key, one.Value))]);
        await own.Lender.DoAsync(connect with { Callers = ["203.0.113.0/24"] });
        Assert.Equal(["203.0.113.0/24"], (await own.Lender.DoAsync(connect)).Callers);
        Assert.Equal(HttpStatusCode.NotFound, await ReportAsync("A1", "5", "", own.Rail.ConfirmationUrl));
        var renewed = await own.Lender.DoAsync(connect with { Callers = ["127.0.0.1"], RenewAddress = true });
        Assert.Equal(HttpStatusCode.NotFound, await ReportAsync("A1", "5", "", own.Rail.ConfirmationUrl));
        Assert.Equal(HttpStatusCode.OK, await ReportAsync("A1", "5", "", renewed.ConfirmationUrl));
        await own.Lender.DoAsync(new DisconnectRail("MPESA"));
        Assert.Equal(HttpStatusCode.NotFound, await ReportAsync("A2", "5", "", own.Rail.ConfirmationUrl));
    }

    [Fact, Slow]
    public async Task An_address_counts_also_if_the_answer_to_its_registration_is_lost_and_payouts_need_none()
    {
        await using var sim = await MomoSim.StartAsync();
        var connect = new ConnectRail("MPESA", $"{sim.Url}",
            [.. MomoSim.MpesaSettings.Select(one => new RailSetting(one.Key, one.Value))]);
        await using var own = await PhoneHouse.StartAsync(new CashPhoneHouse());
        var other = DemoCommand.Cooperative(new(Ids.NewOrdered()), 1);
        await own.Portal.Node.AddOrganizationAsync(other);
        (await own.Portal.Node.Dates.OpenAsync(other, new("open"), ActorId.System)).OrThrow();
        var (first, second) = (own.Lender, new Lender(own.Lender.Gate, other.Id));
        var addresses = new List<string>();
        foreach (var attempt in (ConnectRail[])[connect, connect with { RenewAddress = true }])
        {
            await sim.ModeAsync(new { register = "cut" });
            await RefusesAsync(Codes.RailUnavailable, first.ConnectAsync(attempt));
            addresses.Add((await sim.StateAsync()).GetProperty("confirmationUrl").GetString()!);
            foreach (var address in addresses)
                Assert.Equal(HttpStatusCode.OK, await ReportAsync("A1", "5", "", address));
            await sim.ModeAsync(new { register = "once" });
            Assert.Equal(addresses[^1], (await first.ConnectAsync(attempt)).ConfirmationUrl);
        }
        await RefusesAsync(Codes.RailUnavailable, first.ConnectAsync(connect with { RenewAddress = true }));
        Assert.Equal(HttpStatusCode.NotFound, await ReportAsync("A1", "5", "", addresses[0]));
        Assert.Equal(HttpStatusCode.OK, await ReportAsync("A1", "5", "", addresses[1]));

        await RefusesAsync(Codes.RailUnavailable, second.ConnectAsync(connect));
        Assert.Empty(await second.AskAsync(new ListPaymentWays()));
        Assert.Null((await second.ConnectAsync(connect with { PayoutsOnly = true })).ConfirmationUrl);
        var way = Assert.Single(await second.AskAsync(new ListPaymentWays()));
        Assert.Equal((true, false), (way.HasPayouts, way.HasRepayments));
    }
}
