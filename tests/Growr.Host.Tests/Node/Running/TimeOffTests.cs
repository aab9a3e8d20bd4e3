using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

[Slow]
public sealed class TimeOffTests
{
    [Theory, InlineData(false, true), InlineData(true, false)]
    public async Task A_start_25_days_ahead_is_doubted_unless_all_organizations_have_moved(
        bool haveMoved, bool isInDoubt)
    {
        using var folder = new TestFolder();
        var machine = new MachineClock { Right = new TestClock() };
        await using (var node = await StartAsync())
        {
            await AddAsync(node, number: 0);
            await AddAsync(node, number: 1);
            var move = new OrganizationChange.Move("https://b.example") { Command = new("move") };
            if (haveMoved)
                foreach (var organization in node.Organizations.ToList())
                    node.ChangeOrganization(organization.Id, move).OrThrow();
        }

        machine.DaysAhead = 25;
        await using var restarted = await StartAsync();

        Assert.Equal(isInDoubt, restarted.Settings.Clock.IsInDoubt);

        Task<GrowrNode> StartAsync() => OwnNode.StartAsync(
            new NodeSettings { DataFolder = folder.Path, Clock = new CheckedClock(machine), Log = new TestLog() });
    }

    private static async Task AddAsync(GrowrNode node, int number)
    {
        var organization = DemoCommand.Cooperative(new(Ids.NewOrdered()), number);
        await node.AddOrganizationAsync(organization);
        (await node.Dates.OpenAsync(organization, new("open"), ActorId.System)).OrThrow();
    }
}
