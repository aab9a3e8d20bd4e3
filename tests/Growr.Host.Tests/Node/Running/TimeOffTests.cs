using Growr.Actors.Common;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

[Slow]
public sealed class TimeOffTests
{
    [Theory, InlineData(true), InlineData(false)]
    public async Task A_start_in_the_next_month_is_doubted_only_if_all_organizations_have_safeguards(bool haveAll)
    {
        using var folder = new TestFolder();
        var machine = new MachineClock { Right = new TestClock() };
        await using (var node = await StartAsync())
        {
            await AddAsync(node, number: 0, hasSafeguards: true);
            await AddAsync(node, number: 1, hasSafeguards: haveAll);
        }

        machine.DaysAhead = 30;
        await using var restarted = await StartAsync();

        Assert.Equal(haveAll, restarted.Settings.Clock.IsInDoubt);

        Task<GrowrNode> StartAsync() => OwnNode.StartAsync(
            new NodeSettings { DataFolder = folder.Path, Clock = new CheckedClock(machine), Log = new TestLog() });
    }

    private static async Task AddAsync(GrowrNode node, int number, bool hasSafeguards)
    {
        var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), number);
        await node.AddOrganizationAsync(organization with { HasSafeguards = hasSafeguards });
        (await node.Dates.OpenAsync(organization, new("open"), ActorId.System)).OrThrow();
    }
}
