using Akka.Actor;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>When a member may answer from memory, and when it must end.</summary>
[Requires(Need.PostgreSql)]
public sealed class MemberLeaseTests(PostgresServer server) : IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly CancellationTokenSource _stop = new();
    private readonly HomeFence _fence = new("kisumu", () => true);
    private readonly SetClock _clock = new();
    private readonly Signal _back = new();
    private NpgsqlConnection _database = null!;
    private MemberLease _lease = null!;
    private Task _keeping = Task.CompletedTask;
    private bool _reachesMajority = true;

    [Fact]
    public async Task A_member_without_the_majority_answers_nothing()
    {
        _reachesMajority = false;
        await Assert.ThrowsAsync<AskTimeoutException>(async () => await _lease.RequireAsync(TimeSpan.Zero));
    }

    [Fact]
    public async Task A_member_that_was_frozen_answers_nothing_before_it_has_asked_the_database()
    {
        await _stop.CancelAsync();
        await _keeping;
        _clock.Ahead = TimeSpan.FromSeconds(5);
        Assert.False(_lease.IsValid);
    }

    [Fact]
    public async Task A_slot_that_another_member_took_is_noticed_without_a_write()
    {
        var lost = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        _fence.WhenLost = lost.SetResult;
        _fence.Take(_database, [3, 17]);
        new HomeFence("busia", () => true).Take(_database, [17]);
        Assert.Equal(17, await lost.Task.WaitAsync(Patience));
    }

    [Theory]
    [InlineData(1440, "1440 minutes ahead of")]
    [InlineData(-5, "5 minutes behind")]
    public async Task A_member_whose_clock_is_moved_stops_answering_at_once_and_ends(int minutes, string told)
    {
        _clock.Ahead = TimeSpan.FromMinutes(minutes);
        Assert.False(_lease.IsValid);
        Assert.Contains(told, (await EndAsync()).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_stores_nothing_in_a_database_that_went_back_while_it_ran()
    {
        _fence.Take(_database, [17]);
        // Others see a sequence change before its transaction ends, so the deletion is committed first.
        _database.Run("DELETE FROM journal WHERE ordering > 4");
        _database.Run("SELECT setval('journal_ordering_seq', 4)");
        var told = (await EndAsync()).Message;
        Assert.Contains("had event 9 a moment ago, and now ends with 4", told, StringComparison.Ordinal);
        Assert.Throws<FencedException>(() => _fence.Enter(_database, [17]));
    }

    [Fact]
    public async Task A_member_goes_on_after_its_connection_was_cut_and_the_newest_events_were_deleted()
    {
        var back = _back.Next;
        _database.Run("CREATE TABLE growr_deletion AS SELECT 'ahero' AS tenant");
        LoseEventsAndConnections();
        await back.WaitAsync(Patience);
        Assert.False(_fence.IsInDoubt);
    }

    [Fact]
    public async Task A_member_ends_when_a_promoted_standby_has_the_numbers_but_lacks_the_newest_events()
    {
        LoseEventsAndConnections();
        Assert.Contains("had event 9 a moment ago, and now ends with 4", (await EndAsync()).Message);
    }

    public async ValueTask InitializeAsync()
    {
        var database = $"{await server.NewDatabaseAsync()};Pooling=false";
        _database = new NpgsqlConnection(database);
        await _database.OpenAsync();
        HomeFence.MakeTable(_database);
        _database.Run("CREATE TABLE journal (ordering bigserial, persistence_id text DEFAULT 'ahero/loans/1')");
        _database.Run("INSERT INTO journal SELECT FROM generate_series(1, 9)");
        _lease = new MemberLease(database, _fence, () => _reachesMajority, _clock) { WhenBack = _back.Raise };
        _keeping = _lease.KeepAsync(_stop.Token);
        await _lease.RequireAsync(Patience);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAny(_keeping);
        await _database.DisposeAsync();
        _stop.Dispose();
    }

    private void LoseEventsAndConnections()
    {
        _database.Run("DELETE FROM journal WHERE ordering > 4");
        _database.Run(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
                + "WHERE datname = current_database() AND pid <> pg_backend_pid()"
        );
    }

    private Task<UserError> EndAsync() => Assert.ThrowsAsync<UserError>(() => _keeping.WaitAsync(Patience));

    private sealed class SetClock : TimeProvider
    {
        public TimeSpan Ahead { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Ahead;
    }
}
