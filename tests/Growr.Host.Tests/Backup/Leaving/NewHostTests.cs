using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Features.Network.Gossip;
using Growr.Features.Network.Watching;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Features.Network.Watching;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>A reader sees two nodes list one organization.</summary>
[Slow]
public sealed class NewHostTests
{
    [Fact]
    public async Task A_reader_keeps_a_second_listing_until_the_first_ends_and_never_goes_back_by_itself()
    {
        var walk = new FormWalk();
        await PlayAsync(walk);
        Assert.True(!walk.Faults.Any(), string.Join('\n', walk.Faults));
    }

    internal static async Task PlayAsync(FormWalk walk)
    {
        var clock = new DemoClock(TimeProvider.System.GetUtcNow());
        await using var first = await ScriptedNode.StartAsync(clock);
        await using var second = await ScriptedNode.StartAsync(clock);
        await using var reader = new TestNode(clock);
        ScriptedLender planned = new("Planned"), accepted = new("Accepted"), expired = new("Expired");
        ScriptedLender[] arrived = [planned.Moved(), accepted.Moved(), expired.Moved()];
        first.Show(planned, accepted, expired);
        second.Show();
        await reader.StartAsync(Watcher.Of(first, second));
        await reader.Gate.VisitAsync(first.Did);
        var @operator = new Caller(Role.NodeOperator, new("operator"), MembershipRules.Node, "test");
        await LeavingSteps.RefusesAsync(
            Codes.IllegalState, reader.Gate.DoAsync(@operator, "early", new AcceptNewHost(accepted.Did, second.Did)));

        await ShowAsync(second, arrived);
        await AreAtAsync(first, first, first);
        await ShowAsync(first, accepted, expired);
        await AreAtAsync(second, first, first);

        var browser = PageClient.Of(await reader.OperatorAsync());
        await walk.AtAsync(browser, "node/network");
        var followed = await browser.DoAsync("node/network", $"host:{accepted.Did}");
        Assert.All(["Former host", "Go back to the former host"], followed.Says);
        // Only the lender whose listing will expire is left to accept.
        Assert.Equal(1, followed.Text.AsSpan().Count("Accept the new host"));
        await AreAtAsync(second, second, first);

        // The former host lists them all again, even while the present one leaves one out.
        await ShowAsync(first, planned, accepted, expired);
        clock.Advance(TimeSpan.FromDays(20));
        first.Vanish();
        await ShowAsync(second, arrived[1..]);
        await AreAtAsync(second, second, first);

        clock.Advance(TimeSpan.FromDays(11));
        await reader.Gate.Get<NodeStandings>().ReviewAsync();
        await AreAtAsync(second, second, second);

        Task ShowAsync(ScriptedNode host, params ScriptedLender[] lenders)
        {
            clock.Advance(TimeSpan.FromMinutes(2));
            host.Show(lenders);
            return reader.Gate.VisitAsync(host.Did);
        }

        async Task AreAtAsync(params ScriptedNode[] hosts)
        {
            var known = reader.Gate.Get<KnownOrganizations>();
            foreach (var (lender, host) in arrived.Zip(hosts))
                Assert.Equal(host.Did, (await known.FindAnyAsync(lender.Did))!.Node.Did);
        }
    }
}
