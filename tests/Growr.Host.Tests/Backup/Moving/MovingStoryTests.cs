using Growr.Features.Backups.Archives;
using Growr.Features.Core.Work;
using Growr.Features.Operating;
using Growr.Features.Rails;
using Growr.Host.Tests.Simulation;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>
/// The simulated offices move to other nodes at random moments. The careful one makes the new node, and the careless
/// one is added to it, with its open mistakes.
/// </summary>
public sealed class MovingStoryTests(PostgresServer server)
{
    // After any restore a wallet has to be replaced, which these moves do not know.
    private static readonly Type[] WithWallets = [typeof(WalletMoves), typeof(LightningMoves), typeof(EscrowMoves)];

    [Fact, Requires(Need.PostgreSql)]
    public async Task An_office_that_moves_between_files_and_PostgreSQL_still_agrees_with_its_world()
    {
        var stories = Enumerable.Range(Depth.Seed, 1_000).Select(Story.Of).Where(story => !story.HasFund);
        foreach (var story in stories.Take(Depth.Pick(1, 1, 100)))
        {
            using var first = new TestFolder();
            using var second = new TestFolder();
            await using var node = new SimulatedNode();
            var moving = WithMoves(story, [new(first.Path, await server.NewDatabaseAsync()), new(second.Path)]);
            var play = (await node.PlayAsync(moving))[0];
            Assert.True(play.Failure is null, $"Seed {story.Seed}\n{play}");
            TestContext.Current.TestOutputHelper!.WriteLine($"Seed {story.Seed}\n{play}");
            Assert.Equal(second.Path, node.Gate.Node.Settings.DataFolder);
        }
    }

    private static Story WithMoves(Story story, NodePlace[] places)
    {
        var dice = new Random(story.Seed);
        var count = story.Steps.Count;
        // The second move takes a closed month along.
        var closed = story.Steps.FindIndex(step => step.Move.PlayAsync == OfficeMoves.CloseMonthAsync) + 1;
        int[] moments = [dice.Next(1, closed), dice.Next(closed, count)];
        var steps = new List<Step>();
        foreach (var (index, step) in story.Steps.Index())
        {
            if (Array.IndexOf(moments, index) is >= 0 and var number)
                steps.Add(step with { Move = new(play => RelocateAsync(play, places[number]), 1) });
            if (index < moments[0] || !WithWallets.Contains(step.Move.PlayAsync.Method.DeclaringType))
                steps.Add(step);
        }
        return story with { Steps = [.. steps] };
    }

    private static async Task RelocateAsync(Play play, NodePlace to)
    {
        play.Tell($"Both offices move to a node with {(to.Database is null ? "files" : "PostgreSQL")}.");
        await play.Careful.Host.RelocateAsync(to);
        await play.BothAsync(SettleInAsync);
        await ClosedCheck.RunAsync(play);
    }

    private static async Task SettleInAsync(Office office)
    {
        foreach (var rail in await office.Host.Gate.Get<RailAccounts>().OfAsync(office.Tenant))
        {
            var settings = rail.Setup.Settings
                .Select(old => new RailSetting(old.Key, old.Value is "" ? "new" : old.Value));
            await office.DoAsync(new ConnectRail(rail.Kind.Name, $"{rail.Setup.Url}", [.. settings]));
        }
        foreach (var task in Enum.GetValues<RestoreTask>()) await office.DoAsync(new FinishRestoreTask(task));
        await office.DecideInInboxAsync(
            new ResumePayouts("MPESA", "Date,Amount,Reference,Balance\n", IsComplete: true));
    }
}
