using System.Collections.Immutable;
using Akka.Actor;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql;
using Akka.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Tests.Support;

namespace Growr.Actors.Tests.Common;

/// <summary>
/// What Akka demands of a journal, and so of <see cref="JournalWriter"/>. The cases follow JournalSpec of Akka 1.5.30,
/// without deletion, which no entity asks for, and without the ID of the writer, which no entity reads.
/// </summary>
public sealed class JournalContractTests(JournalContractTests.SharedNode shared)
    : IClassFixture<JournalContractTests.SharedNode>
{
    private const long All = long.MaxValue;

    private static readonly WireTypes Types = WireTypes.Of(CommonWire.Types, TallyWire.Types);

    private readonly EntityId _entity = new(new TenantId("t"), "tallies", Ids.NewRandom());

    [Theory]
    [InlineData(1, All, All, new[] { 1, 2, 3, 4, 5 })]
    [InlineData(3, All, All, new[] { 3, 4, 5 })]
    [InlineData(1, 3, All, new[] { 1, 2, 3 })]
    [InlineData(1, All, 3, new[] { 1, 2, 3 })]
    [InlineData(2, 3, All, new[] { 2, 3 })]
    [InlineData(2, 5, 2, new[] { 2, 3 })]
    [InlineData(2, 2, All, new[] { 2 })]
    [InlineData(2, 4, 1, new[] { 2 })]
    [InlineData(2, 4, 0, new int[0])]
    [InlineData(3, 2, All, new int[0])]
    public async Task A_replay_keeps_its_bounds_and_its_limit_and_reports_the_highest_number(
        long first, long last, long max, int[] expected)
    {
        var answers = await WriteAsync(Together(1), Together(2), Together(3), Together(4, 5));
        Assert.Equal([1L, 2, 3, 4, 5], answers.Select(NumberStored));

        var (events, highest) = await ReplayAsync(shared.Node.System, first, last, max);

        Assert.Equal(expected.Select(number => ($"{_entity}", (long)number, (object)Added(number))), events);
        Assert.Equal(5, highest);
    }

    [Fact]
    public async Task An_entity_without_events_has_nothing_to_replay()
    {
        var (events, highest) = await ReplayAsync(shared.Node.System, 0, All, All);

        Assert.Empty(events);
        Assert.Equal(0, highest);
    }

    [Fact]
    public async Task An_event_that_cannot_be_serialized_is_rejected_and_the_writes_around_it_are_stored()
    {
        var answers = await WriteAsync(Together(1), new AtomicWrite(Numbered(2, new Nameless())), Together(3));

        Assert.Equal(1, NumberStored(answers[0]));
        Assert.Equal(2, Assert.IsType<WriteMessageRejected>(answers[1]).Persistent.SequenceNr);
        Assert.Equal(3, NumberStored(answers[2]));
        var (events, _) = await ReplayAsync(shared.Node.System, 1, All, All);
        Assert.Equal([1L, 3], events.Select(stored => stored.Seq));
    }

    [Fact]
    public async Task The_stock_plugin_replays_what_an_entity_of_a_node_has_stored()
    {
        await shared.Node.Ask<Replies.Done>(new TallyCommands.Add(_entity, new("c1"), new ActorId("user"), 3));
        var ours = await ReplayAsync(shared.Node.System, 1, All, All);
        var stock = ActorSystem.Create("stock", BootstrapSetup.Create().WithConfig(StockConfig())
            .And(SerializationSetup.Create(system =>
                [SerializerDetails.Create("wire", new WireSerializer(system, Types), [typeof(IWire)])])));
        try
        {
            var (events, highest) = await ReplayAsync(stock, 1, All, All);

            Assert.Equal([1L, 2, 3], events.Select(stored => stored.Seq));
            Assert.Equal(ours.Events, events);
            Assert.Equal(3, highest);
        }
        finally { await stock.Terminate(); }
    }

    // The plugin's first query takes seconds to compile.
    private Config StockConfig() => ConfigurationFactory.ParseString($$"""
        akka.loglevel = OFF
        akka.persistence.journal.plugin = akka.persistence.journal.sql
        akka.persistence.journal.sql {
          connection-string = "Data Source={{shared.Folder.File("journal.db").Replace('\\', '/')}};Pooling=False"
          provider-name = "SQLite.MS"
          tag-write-mode = Csv
          auto-initialize = false
          circuit-breaker.call-timeout = {{(int)Patience.Time.TotalSeconds}}s
        }
        """).WithFallback(SqlPersistence.DefaultConfiguration);

    /// <returns>The journal's answer for each event.</returns>
    private async Task<List<object>> WriteAsync(params AtomicWrite[] writes)
    {
        using var inbox = Inbox.Create(shared.Node.System);
        JournalOf(shared.Node.System).Tell(new WriteMessages(writes, inbox.Receiver, 1));
        Assert.IsType<WriteMessagesSuccessful>(await inbox.ReceiveAsync(Patience.Time));
        var answers = new List<object>();
        while (answers.Count < writes.Sum(write => write.Size))
            answers.Add(await inbox.ReceiveAsync(Patience.Time));
        return answers;
    }

    private async Task<(List<(string Entity, long Seq, object Event)> Events, long Highest)> ReplayAsync(
        ActorSystem system, long first, long last, long max)
    {
        using var inbox = Inbox.Create(system);
        JournalOf(system).Tell(new ReplayMessages(first, last, max, $"{_entity}", inbox.Receiver));
        var events = new List<(string, long, object)>();
        object answer;
        while ((answer = await inbox.ReceiveAsync(Patience.Time)) is ReplayedMessage { Persistent: var stored })
            events.Add((stored.PersistenceId, stored.SequenceNr, stored.Payload));
        if (answer is ReplayMessagesFailure failure)
            throw new InvalidOperationException("The replay has failed.", failure.Cause);
        return (events, Assert.IsType<RecoverySuccess>(answer).HighestSequenceNr);
    }

    private AtomicWrite Together(params int[] numbers) =>
        new(numbers.Select(number => Numbered(number, Added(number))).ToImmutableList());

    private IPersistentRepresentation Numbered(int number, object @event) =>
        new Persistent(@event, number, $"{_entity}");

    private TallyEvents.Added Added(int number) =>
        new(EventMeta.OfStep(_entity, number, DateTimeOffset.UnixEpoch), number);

    private static long NumberStored(object answer) => Assert.IsType<WriteMessageSuccess>(answer).Persistent.SequenceNr;

    private static IActorRef JournalOf(ActorSystem system) => Persistence.Instance.Apply(system).JournalFor(null);

    private sealed record Nameless;

    public sealed class SharedNode : IAsyncLifetime
    {
        public TempFolder Folder { get; } = new();

        public TestNode Node { get; private set; } = null!;

        public async ValueTask InitializeAsync() => Node = await TestNode.StartAsync(Folder, Types, node =>
            node.WithEntities(
                new EntityActors().Add<Tally, ITallyCommand, ITallyEvent>("tallies", TimeProvider.System)));

        public async ValueTask DisposeAsync()
        {
            await Node.DisposeAsync();
            Folder.Dispose();
        }
    }
}
