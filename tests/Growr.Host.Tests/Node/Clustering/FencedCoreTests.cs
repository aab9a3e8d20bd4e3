using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Log;
using Npgsql;

namespace Growr.Host.Tests.Node.Clustering;

/// <summary>Members of a cluster with a disk each, and one database: what a book says on each of them.</summary>
[Requires(Need.PostgreSql)]
public sealed class FencedCoreTests(PostgresServer server) : IDisposable
{
    private readonly TestFolder _folder = new();
    private readonly List<BookMember> _members = [];

    [Fact]
    public async Task What_the_home_writes_another_member_finds_with_the_same_signature_and_offset()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var written = busia.Open(BookMember.Book);
        Assert.Equal(CommitOutcome.Committed, busia.Append(written, "one", "two"));
        Assert.Equal(CommitOutcome.Committed, busia.Append(written, "three"));
        var found = kisumu.Open(BookMember.Book);
        Assert.Equal(["one", "two", "three"], found.Texts());
        Assert.Equal(written.Head.Signature.ToArray(), found.Head.Signature.ToArray());
        Assert.Equal(written.Manifest.ToArray(), found.Manifest.ToArray());
        Assert.Equal(3, found.Offset());
        Assert.Empty(CoreInspection.Run(found).Findings);
    }

    [Fact]
    public async Task The_next_home_goes_on_and_the_former_one_appends_nothing_in_neither_place()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var former = busia.Open(BookMember.Book);
        busia.Append(former, "one");
        kisumu.TakeHome(BookMember.Book);
        var fenced = Assert.Throws<IOException>(() => busia.Append(former, "two"));
        Assert.StartsWith("Nothing was written: Another member", fenced.Message, StringComparison.Ordinal);
        Assert.Equal(["one"], former.Texts());
        var next = kisumu.Open(BookMember.Book);
        Assert.Equal(CommitOutcome.Committed, kisumu.Append(next, "two of the next"));
        Assert.Equal(["one", "two of the next"], next.Texts());
    }

    [Fact]
    public async Task A_change_that_was_agreed_when_the_disk_refused_is_there_before_the_next_one()
    {
        var (busia, _) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var core = busia.Open(BookMember.Book);
        busia.Append(core, "one");
        busia.Disk.RefusesNext = true;
        Assert.Throws<IOException>(() => busia.Append(core, "two"));
        Assert.Equal(["one"], core.Texts());
        Assert.Equal(CommitOutcome.HeadMoved, busia.Append(core, "two again"));
        Assert.Equal(["one", "two"], core.Texts());
        Assert.Equal(2, core.Offset());
        Assert.Equal(CommitOutcome.Committed, busia.Append(core, "three"));
    }

    [Fact]
    public async Task A_copy_is_completed_when_a_write_that_the_disk_had_refused_turns_up()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var written = busia.Open(BookMember.Book);
        busia.Append(written, "one");
        busia.Append(written, "two");
        kisumu.Disk.BeforeCommit = _ =>
        {
            kisumu.Disk.BeforeCommit = _ => { };
            kisumu.Append(kisumu.Disk.Open(written.Key), "one");
        };
        Assert.Equal(["one", "two"], kisumu.Open(BookMember.Book).Texts());
    }

    [Fact]
    public async Task A_member_that_ended_between_the_two_steps_has_the_change_when_it_starts()
    {
        var (busia, _) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var core = busia.Open(BookMember.Book);
        busia.Disk.RefusesNext = true;
        Assert.Throws<IOException>(() => busia.Append(core, "one"));
        Assert.Equal(["one"], Restart(busia).Open(BookMember.Book).Texts());
    }

    [Fact]
    public async Task An_empty_member_takes_ten_thousand_blocks_over_and_has_the_same_heads()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var written = busia.Open(BookMember.Book);
        for (var i = 0; i < 100; i++)
            busia.Append(written, [.. Enumerable.Range(100 * i, 100).Select(block => $"block {block}")]);
        var found = kisumu.Open(BookMember.Book);
        Assert.Equal(10_000UL, found.Head.LengthBlocks);
        Assert.True(written.Head.IsSameAs(found.Head));
        Assert.Equal(written.Texts(), found.Texts());
        Assert.Equal(10_000, found.Offset());
        Assert.Empty(CoreInspection.Run(found).Findings);
    }

    [Fact]
    public async Task An_old_database_stops_the_organizations_whose_books_go_further_and_nobody_else()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        busia.TakeHome(Other);
        var (core, other) = (busia.Open(BookMember.Book), busia.Open(Other));
        busia.Append(core, "one");
        busia.Append(other, "first");
        busia.Append(core, "two", "three");
        await RunAsync("DELETE FROM book_commit WHERE length = 3");
        busia = Restart(busia);
        (core, other) = (busia.Open(BookMember.Book), busia.Open(Other));
        Assert.Equal(Sentence, busia.Cores.WhyNotWritten(new TenantId("kisumu")));
        Assert.Null(busia.Cores.WhyNotWritten(new TenantId("busia")));
        busia.TakeHome(BookMember.Book);
        busia.TakeHome(Other);
        Assert.Equal(CommitOutcome.InConflict, busia.Append(core, "four"));
        Assert.Equal(["one", "two", "three"], core.Texts());
        Assert.Equal(CommitOutcome.Committed, busia.Append(other, "second"));
        // A member whose disk has no more than the database has heard of it, too.
        kisumu.Open(BookMember.Book);
        Assert.Equal(Sentence, kisumu.Cores.WhyNotWritten(new TenantId("kisumu")));
    }

    [Fact]
    public async Task A_member_that_was_warned_of_an_old_database_goes_on_when_the_newest_one_is_back()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var core = busia.Open(BookMember.Book);
        busia.Append(core, "one");
        busia.Append(core, "two", "three");
        await RunAsync("CREATE TABLE newest AS TABLE book_commit; DELETE FROM book_commit WHERE length = 3");
        busia.Open(BookMember.Book);
        kisumu.Open(BookMember.Book);
        Assert.Equal(Sentence, kisumu.Cores.WhyNotWritten(new TenantId("kisumu")));

        await RunAsync("DELETE FROM book_commit; INSERT INTO book_commit TABLE newest");
        var found = kisumu.Open(BookMember.Book);
        Assert.Null(kisumu.Cores.WhyNotWritten(new TenantId("kisumu")));
        kisumu.TakeHome(BookMember.Book);
        Assert.Equal(CommitOutcome.Committed, kisumu.Append(found, "four"));
        Assert.Equal(["one", "two", "three", "four"], busia.Open(BookMember.Book).Texts());
    }

    [Fact]
    public async Task A_member_without_a_copy_that_went_on_from_an_old_database_stops_when_another_one_has_more()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var core = busia.Open(BookMember.Book);
        busia.Append(core, "one");
        busia.Append(core, "two");
        await RunAsync("DELETE FROM book_commit WHERE length = 2");
        kisumu.TakeHome(BookMember.Book);
        var other = kisumu.Open(BookMember.Book);
        Assert.Equal(CommitOutcome.Committed, kisumu.Append(other, "another two"));
        busia.Open(BookMember.Book);
        Assert.NotNull(busia.Cores.WhyNotWritten(new TenantId("kisumu")));
        Assert.Equal(CommitOutcome.InConflict, kisumu.Append(other, "three"));
        Assert.Equal(["one", "two"], core.Texts());
    }

    [Fact]
    public async Task Books_from_before_there_was_a_cluster_are_handed_on_whole()
    {
        _database = await server.NewDatabaseAsync();
        var before = new BookMember("busia", _database, _folder.Path);
        var alone = before.Disk.Open(before.Keys.Writer(BookMember.Book).CoreKey);
        before.Append(alone, [.. Enumerable.Range(0, 1_200).Select(block => $"{block}")]);
        before.Append(alone, "last");
        before.Dispose();
        var (busia, kisumu) = await StartAsync();
        var core = busia.Open(BookMember.Book);
        var found = kisumu.Open(BookMember.Book);
        Assert.Equal(1_201, found.Offset());
        Assert.True(core.Head.IsSameAs(found.Head));
        Assert.Empty(CoreInspection.Run(found).Findings);
        kisumu.TakeHome(BookMember.Book);
        Assert.Equal(CommitOutcome.Committed, kisumu.Append(found, "together"));
        Assert.Equal("together", busia.Open(BookMember.Book).Texts()[^1]);
    }

    [Fact]
    public async Task Changes_that_the_cluster_did_not_sign_are_not_taken_over()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        busia.Append(busia.Open(BookMember.Book), "one", "two");
        await RunAsync("UPDATE book_commit SET blocks[2] = 'too'");
        var refused = Assert.Throws<IOException>(() => kisumu.Open(BookMember.Book));
        Assert.Contains("not signed by this cluster, from block 0 on", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_conflict_that_one_member_was_shown_stops_the_book_on_all()
    {
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var (core, found) = (busia.Open(BookMember.Book), kisumu.Open(BookMember.Book));
        busia.Append(core, "one");
        kisumu.Open(BookMember.Book);
        var conflict = ShownTo(kisumu, found);
        found.Commit(new CoreCommit { Expected = found.Head, Conflict = conflict });
        Assert.Equal(CommitOutcome.InConflict, busia.Append(core, "two"));
        Assert.Equal(conflict.Encode(), core.Conflict!.Encode());
        Assert.Equal(["one"], core.Texts());
    }

    [Fact]
    public async Task A_conflict_from_before_there_was_a_cluster_stops_the_book_on_all()
    {
        var (busia, kisumu) = await StartAsync();
        var alone = busia.Disk.Open(busia.Keys.Writer(BookMember.Book).CoreKey);
        busia.Append(alone, "one");
        alone.Commit(new CoreCommit { Expected = alone.Head, Conflict = ShownTo(busia, alone) });
        busia.Open(BookMember.Book);
        busia.Open(BookMember.Book);
        Assert.NotNull(kisumu.Open(BookMember.Book).Conflict);
    }

    [Fact]
    public async Task A_database_that_is_away_for_a_moment_costs_neither_blocks_nor_order()
    {
        await using var own = new PostgresServer();
        _database = await own.NewDatabaseAsync();
        var (busia, kisumu) = await StartAsync();
        busia.TakeHome(BookMember.Book);
        var core = busia.Open(BookMember.Book);
        busia.Append(core, "one");
        await own.StopAsync();
        Assert.Throws<IOException>(() => busia.Append(core, "two"));
        Assert.Equal(["one"], core.Texts());
        await own.ContinueAsync();
        Assert.Equal(CommitOutcome.Committed, busia.Append(core, "two"));
        Assert.Equal(["one", "two"], kisumu.Open(BookMember.Book).Texts());
    }

    public void Dispose()
    {
        _members.ForEach(member => member.Dispose());
        _folder.Dispose();
    }

    private static readonly string Other = BookCores.NameOf(new TenantId("busia"), AllBooks.Kinds[0]);

    private const string Sentence =
        "The database is an old copy: 3 blocks of book books/kisumu/payments/public were written, and it lacks some of "
        + "them (it has 1). Nothing of kisumu is written until the newest backup of the database is restored. All "
        + "other organizations go on.";

    /// <summary>What a member learns from a peer who has another first block, signed with the same key.</summary>
    private static CoreConflict ShownTo(BookMember member, ICoreReader core)
    {
        using var elsewhere = new MemoryCoreStorage();
        var shown = elsewhere.Open(core.Key);
        member.Append(shown, "another one");
        Assert.True(SignedLog.TryRead(shown, shown.Head, 1, out var log));
        Assert.Null(CoreConflict.Compare(core, 0, 1, log!, out var conflict, out _));
        return conflict!;
    }

    private string? _database;

    private async Task RunAsync(string statement)
    {
        await using var connection = new NpgsqlConnection(_database);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(statement, connection);
        await command.ExecuteNonQueryAsync();
    }

    private async Task<(BookMember Busia, BookMember Kisumu)> StartAsync()
    {
        _database ??= await server.NewDatabaseAsync();
        return (Start("busia"), Start("kisumu"));
    }

    private BookMember Start(string name)
    {
        var member = new BookMember(name, _database!, _folder.Path);
        _members.Add(member);
        return member;
    }

    /// <summary>Ends the member named busia, and starts it again with its folder.</summary>
    private BookMember Restart(BookMember busia)
    {
        _members.Remove(busia);
        busia.Dispose();
        return Start("busia");
    }
}
