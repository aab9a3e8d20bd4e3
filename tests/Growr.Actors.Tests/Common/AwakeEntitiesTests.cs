using Growr.Actors.Common;
using Growr.Actors.Tests.Support;

namespace Growr.Actors.Tests.Common;

public sealed class AwakeEntitiesTests : IDisposable
{
    private static readonly EntityId A = EntityId.Parse("t/tallies/a");
    private readonly TempFolder _folder = new();

    [Fact]
    public async Task A_read_takes_no_message_unless_events_are_being_stored_or_the_slot_is_lost()
    {
        await using var node = await StartAsync(settings => settings);
        var (awake, get) = (AwakeEntities.In(node.System), new TallyQueries.Get(A));
        await node.Ask<Replies.Done>(Add(A, "c1"));
        Assert.Equal((1, 1), ((await node.Ask<TallyQueries.Counted>(get)).Count, awake.Messages));

        Task<TallyQueries.Counted> during;
        using (var other = node.Journal.OpenForWriting())
        using (other.BeginTransaction())
        {
            node.Router.Tell(Add(A, "c2"));
            await Wait.UntilAsync(() => awake.Answer(get) is null);
            during = node.Ask<TallyQueries.Counted>(get);
        }
        Assert.Equal(2, (await during).Count);

        awake.Withdraw(EntityExtractor.ShardOf(A.Tenant));
        Assert.Null(awake.Answer(get));
    }

    [Fact]
    public async Task Readers_of_the_journal_get_states_from_memory_only_while_those_are_as_stored()
    {
        await using var node = await StartAsync(settings => settings);
        var reader = new JournalReader(node.System, node.Journal);
        await node.Ask<Replies.Done>(Add(A, "c1"));
        Assert.Equal(new Tally(A, 1), reader.Read(A.Tenant, 0, 1)[0].State);

        await node.Ask<Replies.Done>(Add(A, "half \uD83D"));
        await node.Ask<Replies.Done>(Add(A, "c3"));
        Assert.Null(reader.Read(A.Tenant, 2, 1)[0].State);
    }

    [Fact]
    public async Task Entities_beyond_the_limit_leave_soon_and_lose_no_command()
    {
        await using var node = await StartAsync(
            settings => settings with { AwakeMax = 2, IdleWhenCrowded = TimeSpan.FromMilliseconds(2) });
        await Task.WhenAll(Enumerable.Range(0, 30).Select(async number =>
        {
            for (var version = 1; version <= 10; version++, await Task.Delay(3 * number))
                Assert.Equal(version,
                    (await node.Ask<Replies.Done>(Add(A with { Key = $"k{number}" }, $"c{version}"))).Version);
        }));
        await Wait.UntilAsync(() => AwakeEntities.In(node.System).Count <= 2);
    }

    public void Dispose() => _folder.Dispose();

    private static TallyCommands.Add Add(EntityId id, string command) => new(id, new(command), ActorId.System, 1);

    private Task<TestNode> StartAsync(Func<AggregateSettings, AggregateSettings> change) =>
        TestNode.StartAsync(_folder, WireTypes.Of(CommonWire.Types, TallyWire.Types), akka => akka.WithEntities(
            new EntityActors().Add(A.Kind, (id, router) => EntityActors
                .AggregateProps<Tally, ITallyCommand, ITallyEvent>(id, change(new(TimeProvider.System, router))))));
}
