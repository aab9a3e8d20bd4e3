using Akka.Actor;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Actors.Tests.Support;
using Microsoft.Data.Sqlite;

namespace Growr.Actors.Tests.Common;

/// <summary>What callers hear while the journal's file takes nothing, and what is left when it does again.</summary>
public sealed class JournalFailureTests : IDisposable
{
    private readonly TempFolder _folder = new();

    [Fact]
    public async Task What_a_full_journal_cannot_take_is_refused_at_once_and_done_when_it_is_sent_again()
    {
        await using var node = await StartAsync();
        await node.Ask<Replies.Done>(Add("c1", 3));
        Execute(Full);
        // One is being stored while the others wait for their turn.
        var refused = await Task.WhenAll(Enumerable.Range(2, 5).Select(number => node.Ask<Replies.Refused>(Add($"c{number}", 1))));
        Assert.All(refused, one => Assert.Equal((Codes.Timeout, true), (one.Refusal.Code, one.Refusal.Retryable)));
        Execute("DROP TRIGGER full");
        for (var number = 2; number <= 6; number++) await node.Ask<Replies.Done>(Add($"c{number}", 1));
        Assert.Equal(8, await CountAsync(node, A));
    }

    [Fact]
    public async Task A_process_that_a_full_journal_cut_short_goes_on_by_itself()
    {
        await using var node = await StartAsync();
        var grew = Inbox.Create(node.System);
        await node.Ask<Replies.Done>(Add("c1", 3));
        Execute($"{Full.Replace("journal", "journal WHEN NEW.manifest = 'tallies.carry-ended'", StringComparison.Ordinal)}");
        var refusal = (await node.Ask<Replies.Refused>(new TallyCommands.Carry(A, new CommandId("c2"), User, B))).Refusal;
        Assert.Equal((Codes.Timeout, true), (refusal.Code, refusal.Retryable));
        node.System.EventStream.Subscribe(grew.Receiver, typeof(JournalGrew));
        Execute("DROP TRIGGER full");
        Assert.Equal(A, ((JournalGrew)await grew.ReceiveAsync(Patience.Time)).Entity);
        Assert.Equal(3, await CountAsync(node, B));
    }

    [Fact]
    public async Task Who_asks_an_entity_that_cannot_be_read_does_not_wait()
    {
        await using (var node = await StartAsync()) await node.Ask<Replies.Done>(Add("c1", 3));
        Execute("UPDATE journal SET message = x'00'");
        await using var again = await StartAsync();
        Assert.Equal(Codes.Timeout, (await again.Ask<Replies.Refused>(Add("c2", 1))).Refusal.Code);
    }

    [Fact]
    public async Task Behind_a_hole_that_is_passed_the_version_is_still_the_number_of_the_newest_event()
    {
        await using (var node = await StartAsync()) await node.Ask<Replies.Done>(Add("c1", 3));
        Execute("DELETE FROM journal WHERE sequence_number = 2");
        await using var again = await StartAsync();
        Assert.Equal(4, (await again.Ask<Replies.Done>(Add("c2", 1))).Version);
    }

    [Fact]
    public async Task A_fault_of_the_rules_is_logged_once_with_its_entity_and_without_what_was_typed()
    {
        await using var node = await StartAsync();
        var log = Inbox.Create(node.System);
        node.System.EventStream.Subscribe(log.Receiver, typeof(Error));
        foreach (var id in (string[])["c1", "c2"]) Assert.Equal(Codes.Internal, (await node.Ask<Replies.Refused>(Add(id, 15))).Refusal.Code);
        node.System.Log.Error("The last line.");
        var told = $"{await log.ReceiveAsync(Patience.Time)}";
        Assert.Contains($"{A}: Add failed with FormatException", told, StringComparison.Ordinal);
        Assert.DoesNotContain("typed", told, StringComparison.Ordinal);
        Assert.Contains("The last line.", $"{await log.ReceiveAsync(Patience.Time)}", StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private Task<TestNode> StartAsync() => TestNode.StartAsync(_folder, WireTypes.Of(CommonWire.Types, TallyWire.Types), node => node.WithEntities(new EntityActors()
        .Add("tallies", (id, router) => EntityActors.AggregateProps<Tally, ITallyCommand, ITallyEvent>(id,
            new AggregateSettings(TimeProvider.System, router) { StepBackoffMax = TimeSpan.FromMilliseconds(500) }))));

    private void Execute(string sql)
    {
        using var connection = new SqliteConnection(SqliteDatabase.Create(_folder.File("journal.db")).ConnectionString);
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    private static async Task<int> CountAsync(TestNode node, EntityId id) => (await node.Ask<TallyQueries.Counted>(new TallyQueries.Get(id))).Count;

    private static TallyCommands.Add Add(string id, int amount) => new(A, new CommandId(id), User, amount);

    // What SQLite says when the disk is full, to whoever inserts.
    private const string Full = "CREATE TRIGGER full BEFORE INSERT ON journal BEGIN SELECT RAISE(ABORT, 'database or disk is full'); END";

    private static readonly EntityId A = EntityId.Parse("t/tallies/a");
    private static readonly EntityId B = EntityId.Parse("t/tallies/b");
    private static readonly ActorId User = new("user");
}
