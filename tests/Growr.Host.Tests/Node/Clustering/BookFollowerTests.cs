using System.Net;
using Akka.Actor;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Host.Books;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>What a member does with books that another one writes, through its feeds.</summary>
[Requires(Need.PostgreSql)]
public sealed class BookFollowerTests(PostgresServer server) : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private string _database = "";
    private BookMember _home = null!;
    private BookMember _follower = null!;
    private IPEndPoint _place = null!;

    public async ValueTask InitializeAsync()
    {
        _database = await server.NewDatabaseAsync();
        _home = new BookMember("busia", _database, _folder.Path);
        _follower = new BookMember("kisumu", _database, _folder.Path);
        _home.TakeHome(BookMember.Book);
        await _home.StartFeedsAsync();
        _place = await _follower.StartFeedsAsync();
    }

    public ValueTask DisposeAsync()
    {
        _home.Dispose();
        _follower.Dispose();
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_follower_hears_of_news_and_serves_peers_the_same_bytes()
    {
        var written = await _home.OpenInFeedsAsync(BookMember.Book);
        var found = await _follower.OpenInFeedsAsync(BookMember.Book);
        var peer = await RemoteBook.OpenAsync(found.Key, new BookSource.Peer(_place, Patience));
        await using (peer)
        {
            for (var i = 0; i < 10; i++)
                Assert.IsType<FeedReplies.Appended>(await _home.AppendInFeedsAsync(written, $"block {i}"));
            _follower.Follower.Tell(BookFollowerActor.ThereIsNews.Instance);
            await Wait.UntilAsync(() => found.Head.IsSameAs(written.Head));
            await Wait.UntilAsync(() => peer.Core.ContiguousLengthBlocks == 10);
            Assert.Equal(written.Texts(), peer.Core.Texts());
            Assert.Equal(written.Head.Signature.ToArray(), peer.Core.Head.Signature.ToArray());
        }
    }

    [Fact]
    public async Task A_follower_whose_disk_refuses_does_not_say_that_it_has_caught_up()
    {
        var written = await _home.OpenInFeedsAsync(BookMember.Book);
        var found = await _follower.OpenInFeedsAsync(BookMember.Book);
        _follower.Disk.IsFull = true;
        await _home.AppendInFeedsAsync(written, "one");
        Assert.False(await CatchUpAsync());
        Assert.False(await CatchUpAsync());
        _follower.Disk.IsFull = false;
        await Wait.UntilAsync(CatchUpAsync);
        Assert.Equal(["one"], found.Texts());

        Task<bool> CatchUpAsync() => _follower.Follower.Ask<bool>(new BookFollowerActor.CatchUpNow(), Patience * 2);
    }

    [Fact]
    public async Task What_nobody_tells_is_seen_by_the_next_look()
    {
        var written = await _home.OpenInFeedsAsync(BookMember.Book);
        var found = await _follower.OpenInFeedsAsync(BookMember.Book);
        await _home.AppendInFeedsAsync(written, "one");
        await Wait.UntilAsync(() => found.Head.LengthBlocks == 1);
    }

    [Fact]
    public async Task A_peer_that_has_the_news_first_does_not_stop_a_follower()
    {
        var written = await _home.OpenInFeedsAsync(BookMember.Book);
        var found = await _follower.OpenInFeedsAsync(BookMember.Book);
        await _home.AppendInFeedsAsync(written, "one");
        _follower.Feeds.Tell(new FeedCommands.HeadSeen(found.Key, written.Head));
        await _follower.Feeds.Ask<FeedReplies.CaughtUp>(new FeedCommands.CatchUp(found.Key), Patience);
        Assert.Equal(["one"], found.Texts());
    }

    [Fact]
    public async Task Where_one_member_learns_that_our_key_signed_more_the_home_stops()
    {
        var written = await _home.OpenInFeedsAsync(BookMember.Book);
        var found = await _follower.OpenInFeedsAsync(BookMember.Book);
        await _home.AppendInFeedsAsync(written, "one");
        var lost = _home.Plan(written, "lost").Head!;
        _follower.Feeds.Tell(new FeedCommands.HeadSeen(found.Key, lost));
        await _follower.Feeds.Ask<FeedReplies.CaughtUp>(new FeedCommands.CatchUp(found.Key), Patience);
        var refused = Assert.IsType<FeedReplies.AppendRefused>(await _home.AppendInFeedsAsync(written, "two"));
        Assert.Equal(AppendRefusal.AnotherHeadExists, refused.Reason);
        Assert.Contains("2 blocks", _home.Cores.WhyNotWritten(new("kisumu")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_book_that_goes_further_than_the_database_is_read_and_not_written()
    {
        var core = await _home.OpenInFeedsAsync(BookMember.Book);
        await _home.AppendInFeedsAsync(core, "one");
        await _home.AppendInFeedsAsync(core, "two");
        await using (var connection = new NpgsqlConnection(_database))
        {
            await connection.OpenAsync();
            await using var command = new NpgsqlCommand("DELETE FROM book_commit WHERE length = 2", connection);
            await command.ExecuteNonQueryAsync();
        }
        var refused = Assert.IsType<FeedReplies.AppendRefused>(await _home.AppendInFeedsAsync(core, "three"));
        Assert.Equal(AppendRefusal.AnotherHeadExists, refused.Reason);
        Assert.Equal(["one", "two"], core.Texts());
    }

    [Fact]
    public async Task While_a_book_is_fetched_those_of_other_organizations_are_opened()
    {
        _home.Append(_home.Open(BookMember.Book), "one");
        using var disk = new ManualResetEventSlim();
        var isHeld = false;
        _follower.Disk.BeforeCommit = _ =>
        {
            isHeld = true;
            disk.Wait(Patience * 2);
        };
        var slow = BookCores.OpenAsync(_follower.Feeds, new("kisumu"), [AllBooks.Kinds[^1]]);
        await Wait.UntilAsync(() => isHeld);
        var again = _follower.OpenInFeedsAsync(BookMember.Book);
        try { Assert.NotEmpty((await BookCores.OpenAsync(_follower.Feeds, new("busia"), AllBooks.Kinds)).Handles); }
        finally { disk.Set(); }
        Assert.Equal(["one"], (await slow).Handles[0].Core.Texts());
        Assert.Equal(["one"], (await again).Texts());
    }

    [Fact]
    public async Task A_book_that_is_far_behind_is_fetched_a_few_megabytes_at_a_time()
    {
        var (written, found) = (_home.Open(BookMember.Book), await _follower.OpenInFeedsAsync(BookMember.Book));
        await _follower.Follower.GracefulStop(Patience);
        var random = new Random(1);
        for (var i = 0; i < 12; i++)
            _home.Append(written, random.GetHexString(1 << 20));
        var megabytes = new List<int>();
        _follower.Disk.BeforeCommit = commit => megabytes.Add(commit.Blocks.Count);
        await _follower.Feeds.Ask<FeedReplies.CaughtUp>(new FeedCommands.CatchUp(found.Key), Patience);
        Assert.True(found.Head.IsSameAs(written.Head));
        Assert.InRange(megabytes.Max(), 1, 4);
    }

    [Fact]
    public async Task A_book_opens_although_its_home_writes_more_during_each_step_of_the_copy()
    {
        var written = _home.Open(BookMember.Book);
        await _follower.Follower.GracefulStop(Patience);
        KeepAhead(written);
        var opened = await BookCores.OpenAsync(_follower.Feeds, new("kisumu"), [AllBooks.Kinds[^1]]);
        // What was written later is the follower's to bring.
        Assert.Equal(1UL, opened.Handles[0].Core.Head.LengthBlocks);
    }

    [Fact]
    public async Task A_follower_has_caught_up_when_it_has_what_was_written_before_it_was_asked()
    {
        var (written, found) = (_home.Open(BookMember.Book), await _follower.OpenInFeedsAsync(BookMember.Book));
        await _follower.Follower.GracefulStop(Patience);
        KeepAhead(written);
        await _follower.Feeds.Ask<FeedReplies.CaughtUp>(new FeedCommands.CatchUp(found.Key), Patience);
        Assert.Equal(["before"], found.Texts());
    }

    /// <summary>The home appends a block now, and another whenever the follower stores some, up to a hundred.</summary>
    private void KeepAhead(ICoreStore written)
    {
        _home.Append(written, "before");
        _follower.Disk.BeforeCommit = _ =>
        {
            if (written.Head.LengthBlocks < 100)
                _home.Append(written, "meanwhile");
        };
    }

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);
}
