using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Features.Core.Store;
using Growr.Features.Investing;
using Growr.Features.Network;
using Growr.Features.Network.Guests;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Features.Network.Guests.TestGuest;

namespace Growr.Host.Tests.Features.Network.Guests;

[Slow]
public sealed class GuestLimitTests(OpenHouse open) : IClassFixture<OpenHouse>
{
    [Fact]
    public async Task A_flood_gets_five_requests_from_a_host_and_twenty_in_all_and_leaves_nothing_else()
    {
        var (first, project, before) = (await open.GuestAsync(), open.House.Project, await StoredAsync());
        var intent = (await first.AskAsync(project, "first")).Intents[0].Id;
        Assert.Equal(Codes.Forbidden, await CodeAsync(() => first.Another().AskAsync("none")));
        Assert.Equal(Codes.Validation, await CodeAsync(() => first.Another().AskAsync(project, contact: "a\nb")));
        Assert.Equal(Codes.NotFound, await CodeAsync(() => first.Another().AcceptAsync(intent.Value)));
        var flood = await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => FromAsync(first, host: null)));
        Assert.Equal((4, 8), (flood.Count(code => code is null), flood.Count(code => code == Codes.RateLimited)));
        flood = await Task.WhenAll(Enumerable.Range(0, 40).Select(host => FromAsync(first, $"host {host}")));
        Assert.Equal((15, 25), (flood.Count(code => code is null), flood.Count(code => code == Codes.LimitExceeded)));
        Assert.Equal((before.Guests + 20, before.Audited + 20), await StoredAsync());

        await first.AskAsync(project, "first");
        await SetTrustAsync(first.Did, "TRUSTED");
        Assert.Null(await FromAsync(first, host: null, node: first.Did));
        await open.House.Admin.DataAsync(Mutation("rejectInvestor", $"intentId: \"{intent}\", reason: \"No\""));
        Assert.Equal(Codes.RateLimited, await CodeAsync(() => first.Another().AskAsync(project)));
        await open.House.Gate.Get<AccountsStore>().ChangeAsync(db => db.Set<GuestRequestRow>()
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.At, open.House.Node.Now.AddDays(-1))));
        await first.Another().AskAsync(project);
        Assert.Equal(Codes.LimitExceeded, await FromAsync(first, "another host"));
    }

    [Fact]
    public async Task A_blocked_node_begins_nothing_new_and_can_still_read_and_leave()
    {
        await using var fund = await new TestNode(open.House.Clock).StartAsync();
        var guest = await OfAsync(open.House, fund.Node.Peers!);
        var manifest = (await fund.Gate.Get<OwnManifest>().CurrentAsync()).Text;
        await guest.Line.CallAsync<object>("hello", new { manifest }, null, Stop);
        var intentId = await guest.InvitedAsync(open.House.Project);
        await guest.AcceptAsync(intentId, "accept");
        await SetTrustAsync(fund.Node.Did(), "BLOCKED");

        Assert.Equal(Codes.Forbidden, await CodeAsync(() => guest.Another().AskAsync(open.House.Project)));
        Assert.Equal(Codes.Forbidden, await CodeAsync(() => guest.AcceptAsync(intentId)));
        var unnamed = await open.GuestAsync() with { Key = guest.Key };
        Assert.Equal(Codes.Forbidden, await CodeAsync(() => unnamed.SignAsync(intentId)));
        var wish = new { intentId, contact = "thief@example.org", until = "2030-01-01" };
        foreach (var action in (InvestAction[])[InvestAction.ChangeDetails, InvestAction.WaiveBreach])
            Assert.Equal(Codes.Forbidden, await CodeAsync(() => unnamed.StepAsync(action, wish)));
        await guest.AcceptAsync(intentId, "accept");
        var left = await guest.StepAsync(InvestAction.RejectInvitation, new { intentId, reason = "Blocked" });
        Assert.Equal(IntentStatus.RejectedByInvestor, left.Intents[0].Status);
    }

    [Fact]
    public async Task A_guest_who_sends_steps_without_end_is_told_to_wait()
    {
        var guest = await open.GuestAsync();
        var intentId = await guest.InvitedAsync(open.House.Project);
        for (var step = 0; step <= GuestLimits.StepsPerHourMax; step++)
            Assert.Equal(step < GuestLimits.StepsPerHourMax ? Codes.IllegalState : Codes.RateLimited,
                await CodeAsync(() => guest.CallAsync(InvestAction.WithdrawIntent, new { intentId })));
        await guest.StatementAsync();
    }

    /// <summary>All connections of a test come from one host, so this request enters behind the connection.</summary>
    private async Task<string?> FromAsync(TestGuest like, string? host, string? node = null)
    {
        var guest = like.Another();
        var call = new InvestCall(guest.Did, guest.Organization, guest.Peer, InvestAction.RequestInvitation, new("ask"),
            new() { ["projectKey"] = open.House.Project, ["message"] = "Hello" });
        var sent = new GuestCall(new(open.House.Organization), call.Sign(guest.Key), host, node);
        return (await Task.Run(() => open.House.Gate.Get<GuestDesk>().AnswerAsync(sent))).Refusal?.Code;
    }

    private async Task SetTrustAsync(string did, string trust) =>
        await open.House.Operator.DataAsync(Mutation("setNodeTrust", $"did: \"{did}\", trust: {trust}"));

    private Task<(int Guests, int Audited)> StoredAsync() => open.House.Gate.Get<AccountsStore>()
        .DoAsync(async db => (await db.Set<GuestRow>().CountAsync(), await db.Audit.CountAsync()));
}
