using Growr.Actors.Books;
using Growr.Actors.Swarm;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Swarm;

public sealed class VisitBookTests : Visiting
{
    [Fact]
    public async Task Rows_are_copied_without_the_rest_and_stay_readable_when_the_head_moves_on()
    {
        var book = Book(2000);
        using (var visited = await ShowAsync(book))
        {
            Assert.Equal((2001UL, 0), (visited.Core.Head.LengthBlocks, Held(visited.Core)));
            Host.Share(Grow(book, 50));
            await visited.GrownAsync(2001, Stop);
            Assert.True(await visited.CopyRowsAsync("p/", 2001, long.MaxValue, Stop));
            Assert.InRange(Held(visited.Core), 200, 230);
            await visited.CopyTreeAsync(777, Stop);
            Assert.True(MerkleTree.TryReadRoots(visited.Core, 777, out _));
        }
        using var copy = await Guest.Copies.OpenAsync(Key);
        var pinned = copy!.WithRows("p/")!;
        Assert.Null(TreeSignature.Verify(Manifest, Key, pinned.Head));
        Assert.Null(copy.WithRows("l/"));
        var keys = new BookReader(pinned).Rows("p/").Select(row => row.Key).ToList();
        Assert.Equal(200, keys.Count);
        Assert.All(keys, (key, at) => Assert.Equal(199 - at, new BookReader(pinned).Rows("p/", after: key).Count()));
    }

    [Fact]
    public async Task Rows_that_take_too_much_are_refused_however_often_they_are_tried()
    {
        using var visited = await ShowAsync(Book(1000));
        for (var i = 0; i < 30; i++) Assert.False(await visited.CopyRowsAsync("l/", 1001, 5_000, Stop));
        Assert.InRange(Held(visited.Core), 1, 400);
        Assert.Null(visited.WithRows("l/"));
    }

    [Fact]
    public async Task An_empty_book_has_no_rows_and_other_blocks_are_not_a_book()
    {
        using (var empty = await ShowAsync(Book(0))) Assert.True(await empty.CopyRowsAsync("p/", 0, 0, Stop));
        using var visited = await ShowAsync(Append(Book(0), [Bytes("one"), Bytes("two")]));
        await Assert.ThrowsAsync<BeeCorruptException>(() => visited.CopyRowsAsync("p/", 2, 1000, Stop));
    }

    [Fact]
    public async Task Visits_fill_one_copy_at_once_and_leave_nothing_open()
    {
        Host.Share(Book(500));
        IPeerLine[] lines = [await DialAsync(), await DialAsync(), await DialAsync()];
        await Task.WhenAll(lines.Concat(lines).Select(async line =>
        {
            for (var length = 51UL; length <= 501; length += 50)
            {
                using var visited = await line.OpenAsync(Key, Stop);
                await visited!.CopyAllAsync(length, Stop);
            }
        }));
        Assert.Equal(0, Guest.Copies.Storage.OpenCount);
        using var copy = await Guest.Copies.OpenAsync(Key);
        Assert.Null(CoreAudit.Run(copy!.Core).Fault);
    }

    [Fact, Slow]
    public async Task One_connection_opens_more_books_in_turn_than_it_has_channels()
    {
        Host.Share(Book(0));
        using var line = await DialAsync();
        for (var i = 0; i < 4200; i++) (await line.OpenAsync(Key, Stop))!.Dispose();
        Assert.Equal(0, Guest.Copies.Storage.OpenCount);
    }

    [Fact]
    public async Task The_side_that_was_dialled_copies_too_and_serves_only_when_told()
    {
        var methods = new Methods();
        Host.Peers.AnswerWith(methods);
        Guest.Share(Book(20));
        await EchoAsync(await DialAsync());
        using (var kept = await methods.LastCaller!.OpenAsync(Key, Stop)) await kept!.CopyAllAsync(21, Stop);

        var reader = await PeerAsync();
        using var line = await DialAsync(from: reader);
        Assert.Null(await line.OpenAsync(Key, Stop));
        Assert.Null(await reader.Copies.OpenAsync(Key));
        await Host.Copies.ServeAsync(Key);
        using (var read = await line.OpenAsync(Key, Stop)) await read!.CopyAllAsync(21, Stop);
        await Wait.UntilAsync(() => Host.Copies.Storage.OpenCount == 0);

        using var following = await line.OpenAsync(Key, Stop);
        await Host.Copies.DeleteAsync(Key);
        await Assert.ThrowsAsync<PeerLostException>(() => following!.GrownAsync(21, Stop));
        Assert.Null(await line.OpenAsync(Key, Stop));
        Assert.Null(await Host.Copies.OpenAsync(Key));
    }

    [Fact]
    public async Task A_peer_that_names_a_book_of_which_we_have_a_copy_gets_no_block_of_it()
    {
        using (var visited = await ShowAsync(Book(5))) await visited.CopyAllAsync(6, Stop);
        await using var nosy = await SwarmNode.StartAsync("nosy");
        var stolen = await nosy.Follow(Key);
        using var line = await Guest.Peers.DialAsync(nosy.Endpoint, Stop);
        await nosy.Hear<SwarmEvents.CoreClosed>();
        using var opened = await line.OpenAsync(Key, Stop);
        await Wait.UntilAsync(() => stolen.Head.LengthBlocks == 6);
        await Task.Delay(300, Stop);
        Assert.Equal(0, Held(stolen));
    }

    [Fact]
    public async Task An_allowed_core_is_open_to_one_connection_until_that_is_taken_back()
    {
        var methods = new Methods();
        Host.Peers.AnswerWith(methods);
        using IPeerLine line = await DialAsync(), other = await DialAsync();
        await EchoAsync(line);
        var allowed = methods.LastCaller!.Allow(Book(5));
        Assert.Null(await other.OpenAsync(Key, Stop));
        using var visited = await line.OpenAsync(Key, Stop);
        await visited!.CopyAllAsync(6, Stop);

        allowed.Dispose();
        await Assert.ThrowsAsync<PeerLostException>(() => visited.GrownAsync(6, Stop));
        Assert.Null(await line.OpenAsync(Key, Stop));
    }

    [Fact]
    public async Task A_peer_that_lacks_blocks_or_the_length_is_given_up()
    {
        var book = Book(20);
        book.Commit(Feed.PlanClear(book, new ClearedBlocks(10, 21)));
        using var visited = await ShowAsync(book);
        Guest.Peers.Patience = TimeSpan.FromMilliseconds(100);
        await Assert.ThrowsAsync<PeerLostException>(() => visited.CopyAllAsync(21, Stop));
        await Assert.ThrowsAsync<PeerLostException>(() => visited.CopyRowsAsync("p/", 21, 9999, Stop));
        await Assert.ThrowsAsync<PeerLostException>(() => visited.CopyRowsAsync("p/", 22, 9999, Stop));
    }

    [Fact]
    public async Task A_forged_block_costs_the_connection_and_is_no_conflict()
    {
        await using var forger = await SwarmNode.StartAsync(
            "forger", settings => settings with { Published = new ForgingCatalog(settings.Published) });
        var book = await forger.Write("book", isShared: true, "one", "two");
        using var line = await Guest.Peers.DialAsync(forger.Endpoint, Stop);
        using var visited = await line.OpenAsync(book.Key, Stop);
        await Assert.ThrowsAsync<PeerLostException>(() => visited!.CopyAllAsync(2, Stop));
        Assert.True(line.Closed.IsCancellationRequested);
        Assert.False(visited!.Core.HasBlock(1));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_damaged_copy_is_dropped_and_copied_again(bool isInHead)
    {
        var book = Book(7);
        using (var visited = await ShowAsync(book)) await visited.CopyAllAsync(8, Stop);
        using (var lease = Guest.Copies.Storage.Lease(Key))
        {
            var change = new CoreCommit { Expected = lease.Head };
            lease.Copy.Core.Commit(isInHead
                ? change with { Head = lease.Head with { Signature = new byte[68] } }
                : change with { Cleared = new ClearedBlocks(3, 4), Blocks = [new LogBlock(3, Bytes("rot"))] });
            Assert.Equal(isInHead, lease.TryGetBlock(3, out _));
        }
        Assert.Null(await Guest.Copies.OpenAsync(Key));

        using var again = await ShowAsync(book);
        await again.CopyAllAsync(8, Stop);
        Assert.Null(CoreAudit.Run(again.Core).Fault);
    }

    [Fact]
    public async Task Copies_outlast_their_process_and_a_database_that_does_not_open_is_set_aside()
    {
        using var place = new TempFolder();
        var (folder, warnings) = (Path.Combine(place.Path, "copies"), new List<string>());
        await using (var first = await LonePeer.StartAsync(copies: folder))
        {
            using var line = await DialAsync(from: first);
            Assert.Null(await line.OpenAsync(Key, Stop));
            Assert.False(Directory.Exists(folder));
            Host.Share(Book(30));
            using var visited = await line.OpenAsync(Key, Stop);
            await visited!.CopyRowsAsync("p/", 31, 9999, Stop);
        }
        using (var second = new BookCopies(folder, warnings.Add))
            Assert.Equal(3, new BookReader((await second.OpenAsync(Key))!.WithRows("p/")!).Rows("p/").Count());

        await File.WriteAllTextAsync(Path.Combine(folder, "CURRENT"), "rot", Stop);
        using var third = new BookCopies(folder, warnings.Add);
        Assert.Null(await third.OpenAsync(Key));
        Assert.Contains("copies.damaged-1", Assert.Single(warnings), StringComparison.Ordinal);
    }

    private static int Held(ICoreReader core) =>
        Enumerable.Range(0, (int)core.Head.LengthBlocks).Count(index => core.HasBlock((ulong)index));
}
