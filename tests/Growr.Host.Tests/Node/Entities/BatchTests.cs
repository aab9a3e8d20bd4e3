using System.Collections.Concurrent;
using System.Data.Common;
using Akka.Actor;
using Akka.Hosting;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Tests.Common;
using Growr.Host.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Tests.Node.Entities;

[Slow]
public sealed class BatchOnFileTests : BatchTests
{
    protected override Task<Database> NewJournalAsync() =>
        Task.FromResult<Database>(SqliteDatabase.Create(Path.Combine(Folder, "journal.db")));
}

[Slow, Requires(Need.PostgreSql)]
public sealed class BatchOnServerTests(PostgresServer server) : BatchTests
{
    protected override async Task<Database> NewJournalAsync() => new PostgresDatabase(await server.NewDatabaseAsync());
}

/// <summary>
/// Each test stalls the write of one event. What the entity is sent meanwhile forms its next write, which may fail.
/// </summary>
public abstract class BatchTests : IAsyncDisposable
{
    private static readonly EntityId A = EntityId.Parse("t/tallies/a"), B = EntityId.Parse("t/tallies/b");
    private static readonly TallyQueries.Get Get = new(A);

    private readonly TestFolder _folder = new();
    private IHost _host = null!;
    private Database _journal = null!;
    private CheckpointTables _checkpoints = null!;

    protected string Folder => _folder.Path;

    private ActorSystem Actors => _host.Services.GetRequiredService<ActorSystem>();

    private AwakeEntities Awake => AwakeEntities.In(Actors);

    [Fact]
    public async Task What_arrives_during_a_write_is_answered_as_if_one_at_a_time_and_stored_in_one_write()
    {
        await StartAsync();
        var answers = await BehindAWriteAsync(
            Add("c2", 2), Get, Add("c2", 2), Add("c2", 3), Add("c3", 1) with { ExpectedVersion = 3 }, Get, Carry("c4"));

        Assert.Equal(["done 3", "count 3", "done 3", Codes.Conflict, "done 4", "count 4", "done 5"], answers);
        Assert.Equal([1, 4, 1], Writes());
        Assert.Equal([5], Numbers($"sequence_number FROM journal WHERE tags LIKE '%;{EventTagger.OpenStep};%'"));
        Assert.Equal("count 4", await AskAsync(new TallyQueries.Get(B)));
    }

    [Fact]
    public async Task No_answer_refusal_read_or_step_rests_on_an_event_that_is_lost()
    {
        await StartAsync();
        RefuseEventsAfterTheFirst();
        var grew = Inbox.Create(Actors);
        Actors.EventStream.Subscribe(grew.Receiver, typeof(JournalGrew));

        var answers = await BehindAWriteAsync(
            Add("c2", 2), Add("c2", 2), Add("c2", 3), Get, new FindCommand(A, new("c2")), Carry("c3"));

        Assert.Equal([Codes.Timeout, Codes.Timeout, Codes.Timeout, "count 1", "absent", Codes.Timeout], answers);
        await Awake.IdleAsync();
        Assert.Equal("count 0", await AskAsync(new TallyQueries.Get(B)));
        grew.Receiver.Tell("end");
        Assert.Equal([new JournalGrew(A), "end"], (object[])[await grew.ReceiveAsync(), await grew.ReceiveAsync()]);
    }

    [Fact]
    public async Task A_failed_write_answers_also_those_who_wait_behind_it()
    {
        await StartAsync(usual => usual with { BatchMax = 2 });
        RefuseEventsAfterTheFirst();
        var answers = await BehindAWriteAsync(Add("c2", 1), Get, Add("c3", 1), Get);
        Assert.Equal([Codes.Timeout, "count 1", Codes.Timeout, "count 1"], answers);
    }

    [Fact]
    public async Task An_event_that_cannot_be_serialized_leaves_no_gap()
    {
        await StartAsync();
        var answers = await BehindAWriteAsync(Add("c2", 1), Add("c3", LongTally.Unwritable), Add("c4", 1), Get);

        Assert.Equal([Codes.Timeout, Codes.Timeout, Codes.Timeout, "count 1"], answers);
        Assert.Equal("done 2", await AskAsync(Add("c4", 1)));
        Assert.Equal([1, 2], Numbers("sequence_number FROM journal ORDER BY 1"));
    }

    [Fact]
    public async Task A_checkpoint_is_never_ahead_of_the_journal()
    {
        await StartAsync(usual => usual with { EventsPerCheckpoint = 0 });
        RefuseEventsAfterTheFirst();

        Assert.Equal([Codes.Timeout, "count 1"], await BehindAWriteAsync(Add("c2", 2), Get));
        Assert.Equal(1L, new CheckpointStore(_checkpoints).Find(A)?.Read("version", typeof(long)));
    }

    [Fact]
    public async Task Readers_without_a_message_are_shown_only_what_is_stored()
    {
        var shown = new ConcurrentQueue<string?>();
        await StartAsync();
        TallyCommands.Add[] commands = [Add(Ids.NewRandom(), 1), Add(Ids.NewRandom(), 1), Add(Ids.NewRandom(), 1)];
        foreach (var command in commands)
            LongTally.OnDeciding[command.CommandId] = () => shown.Enqueue(Shown());
        await BehindAWriteAsync([.. commands]);

        Assert.Equal(["count 1", "count 1", "count 1"], shown);
        using var other = _journal.OpenForWriting();
        using var stall = Stall(other);
        Assert.Equal("count 4", Shown());
        var entity = await EntityAsync();
        entity.Tell(Add("c5", 1));
        await entity.Ask<ActorIdentity>(new Identify(0), Wait.Patience);
        Assert.Null(Shown());
    }

    [Fact]
    public async Task A_write_holds_a_limited_number_of_events_and_answers_and_the_others_wait_their_turn()
    {
        await StartAsync(usual => usual with { BatchMax = 4 });
        var answers = await BehindAWriteAsync(
            Add("c2", 3), Add("c3", 3), Add("c4", 1), Get, Get, Get, Add("c5", 1), Add("c6", 1));

        Assert.Equal(["done 4", "done 7", "done 8", "count 8", "count 8", "count 8", "done 9", "done 10"], answers);
        Assert.Equal([1, 6, 1, 2], Writes());
    }

    [Fact]
    public async Task An_entity_does_not_passivate_with_writes_left()
    {
        await StartAsync();
        var entity = await EntityAsync();
        var answers = await BehindAWriteAsync(Add("c2", 1), Idle, Idle, Add("c3", 1));

        Assert.Equal(["done 2", "done 3"], answers);
        Assert.Equal([1, 2], Writes());
        Assert.Equal(entity, await EntityAsync());
    }

    [Fact]
    public async Task An_entity_that_is_ended_during_a_write_acknowledges_nothing_and_answers_every_command()
    {
        await StartAsync();
        var entity = await EntityAsync();
        using (var other = _journal.OpenForWriting())
        using (Stall(other))
        {
            Task<object>[] asked = [entity.Ask(Add("c1", 1), Wait.Patience), entity.Ask(Add("c2", 1), Wait.Patience)];
            entity.Tell(PoisonPill.Instance);
            Assert.Equal([Codes.Timeout, Codes.Timeout], (await Task.WhenAll(asked)).Select(TextOf));
        }
        await Wait.UntilAsync(() => Writes() is [1]);
        Assert.Equal("done 1", await AskAsync(Add("c1", 1)));
        Assert.Equal("done 2", await AskAsync(Add("c2", 1)));
    }

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        _checkpoints.Dispose();
        _journal.Dispose();
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    protected abstract Task<Database> NewJournalAsync();

    private async Task StartAsync(Func<AggregateSettings, AggregateSettings>? change = null)
    {
        _journal = await NewJournalAsync();
        _checkpoints = new(_journal);
        var actors = new EntityActors().Add(A.Kind, (id, router) =>
            EntityActors.AggregateProps<LongTally, ITallyCommand, ITallyEvent>(
                id, (change ?? (usual => usual))(new(TimeProvider.System, router))));
        var app = Microsoft.Extensions.Hosting.Host.CreateEmptyApplicationBuilder(null);
        app.Services.AddAkka(ClusterHosting.SystemName, akka => akka.WithClusterOfOne(port: 0, LongTally.Types)
            .WithGrowrJournal(_journal).WithCheckpoints(_checkpoints).WithEntities(actors)
            .AddHocon("akka { loglevel = OFF, stdout-loglevel = OFF }", HoconAddMode.Prepend));
        _host = app.Build();
        await _host.StartAsync();
        await JournalWriter.StartAsync(Actors);
        Assert.Equal("count 0", await AskAsync(Get));
    }

    private async Task<string> AskAsync(IEntityMessage message) =>
        TextOf(await new EntityRouter(Actors).Ask(message, Wait.Patience));

    /// <summary>What a read finds without waiting for the entity; null if it has to wait.</summary>
    private string? Shown() =>
        new EntityRouter(Actors).Ask(Get, Wait.Patience) is { IsCompleted: true } read ? TextOf(read.Result) : null;

    /// <summary>Sends messages while the entity writes its first event.</summary>
    /// <returns>Their answers, in their order.</returns>
    private async Task<string[]> BehindAWriteAsync(params object[] messages)
    {
        var entity = await EntityAsync();
        List<Task<object>> asked;
        using (var other = _journal.OpenForWriting())
        using (Stall(other))
        {
            asked = [entity.Ask(Add("c1", 1), Wait.Patience)];
            foreach (var message in messages)
                if (message is IEntityMessage) asked.Add(entity.Ask(message, Wait.Patience));
                else entity.Tell(message);
            // Akka answers this one itself, after the entity has taken all that came before.
            await entity.Ask<ActorIdentity>(new Identify(0), Wait.Patience);
            Assert.DoesNotContain(asked, answer => answer.IsCompleted);
            Assert.False(Awake.IdleAsync().IsCompleted);
        }
        string[] answers = [.. (await Task.WhenAll(asked)).Select(TextOf)];
        Assert.Equal("done 1", answers[0]);
        return answers[1..];
    }

    private DbTransaction Stall(DbConnection other)
    {
        var transaction = other.BeginTransaction();
        if (!_journal.IsFile) other.Run("LOCK TABLE journal IN EXCLUSIVE MODE");
        return transaction;
    }

    private void RefuseEventsAfterTheFirst()
    {
        using var connection = _journal.Open();
        connection.Run(_journal.IsFile
            ? $"""
                CREATE TRIGGER full BEFORE INSERT ON journal WHEN NEW.persistence_id = '{A}' AND NEW.sequence_number > 1
                BEGIN SELECT RAISE(ABORT, 'database or disk is full'); END
                """
            : $"ALTER TABLE journal ADD CHECK (persistence_id <> '{A}' OR sequence_number = 1)");
    }

    private Task<IActorRef> EntityAsync() => Actors.ActorSelection(
            $"/system/sharding/{EntityRouter.RegionName}/{EntityExtractor.ShardOf(A.Tenant)}/"
            + Uri.EscapeDataString($"{A}"))
        .ResolveOne(Wait.Patience);

    /// <summary>How many events each write of the entity had. The rows of one write have the same time.</summary>
    private List<long> Writes() =>
        Numbers($"count(*) FROM journal WHERE persistence_id = '{A}' GROUP BY created ORDER BY min(ordering)");

    private List<long> Numbers(string query)
    {
        using var connection = _journal.Open();
        return connection.Rows($"SELECT {query}", row => row.GetInt64(0));
    }

    private static string TextOf(object? answer) => answer switch
    {
        Replies.Done done => $"done {done.Version}",
        Replies.Refused refused => refused.Refusal.Code,
        Replies.Absent => "absent",
        TallyQueries.Counted counted => $"count {counted.Count}",
        _ => $"{answer}",
    };

    private static ReceiveTimeout Idle => ReceiveTimeout.Instance;

    private static TallyCommands.Add Add(string id, int amount) => new(A, new(id), ActorId.System, amount);

    private static TallyCommands.Carry Carry(string id) => new(A, new(id), ActorId.System, B);
}
