using Growr.Actors.Books;
using Growr.Actors.Swarm;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Swarm;

public sealed class VisitConflictTests : Visiting
{
    [Theory, Slow]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Another_history_of_any_length_is_proven_and_the_same_one_passes(bool isSparse)
    {
        using (var visited = await ShowAsync(Book(60)))
            await (isSparse ? visited.CopyRowsAsync("p/", 61, 99_999, Stop) : visited.CopyAllAsync(61, Stop));
        using var line = await DialAsync();
        for (var rows = 11; rows < 70; rows++)
        {
            Host.Share(Grow(Book(10), rows - 10, "b"));
            var found = await Assert.ThrowsAsync<BookConflictException>(() => line.OpenAsync(Key, Stop));
            Assert.Null(found.Evidence!.Verify(Key, Manifest));
            Host.Share(Book(Math.Min(rows, 60)));
            using var same = await line.OpenAsync(Key, Stop);
            Assert.Equal(6, new BookReader(same!.Core).Rows("p/").Count());
        }
    }

    [Fact]
    public async Task A_book_that_was_cut_back_is_proven_at_first_sight_and_later_and_never_followed()
    {
        var first = await Assert.ThrowsAsync<BookConflictException>(() => ShowAsync(Cut(Book(9), 4)));
        Assert.Null(await Guest.Copies.OpenAsync(Key));
        var book = Book(9);
        using var visited = await ShowAsync(book);
        await visited.CopyAllAsync(10, Stop);

        Host.Share(Cut(book, 4));
        var live = await Assert.ThrowsAsync<BookConflictException>(() => visited.GrownAsync(10, Stop));
        var later = await Assert.ThrowsAsync<BookConflictException>(() => ShowAsync(Grow(book, 20, "b")));
        Assert.All([first.CutHead!, live.CutHead!, later.CutHead!], head =>
            Assert.Equal((1UL, null), (head.Fork, TreeSignature.Verify(Manifest, Key, head))));
        Assert.True(visited.Core.Head.IsSameAs(Book(9).Head));
        Assert.Null(CoreAudit.Run(visited.Core).Fault);
    }

    [Fact]
    public async Task A_mirror_goes_on_serving_after_a_conflict_so_that_others_find_it_too()
    {
        using (var visited = await ShowAsync(Book(9))) await visited.CopyAllAsync(10, Stop);
        await Guest.Copies.ServeAsync(Key);
        await Assert.ThrowsAsync<BookConflictException>(() => ShowAsync(Book(9, "b")));

        var reader = await PeerAsync();
        using IPeerLine lender = await DialAsync(reader, Host), mirror = await DialAsync(reader, Guest);
        (await lender.OpenAsync(Key, Stop))!.Dispose();
        await Assert.ThrowsAsync<BookConflictException>(() => mirror.OpenAsync(Key, Stop));

        await reader.Copies.DeleteAsync(Key);
        using var served = await mirror.OpenAsync(Key, Stop);
        await served!.CopyAllAsync(10, Stop);
        Assert.True(served.Core.Head.IsSameAs(Book(9).Head));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task A_writer_that_stops_when_it_sees_its_other_history_is_caught_all_the_same(int blocks)
    {
        await using var writer = await SwarmNode.StartAsync("writer");
        await using var twin = await SwarmNode.StartAsync("twin", sameKeysAs: writer);
        var book = await writer.Write("book", isShared: true, "one", "two");
        await twin.Write("book", isShared: true, [.. Enumerable.Repeat("other", blocks)]);
        using var first = await Guest.Peers.DialAsync(writer.Endpoint, Stop);
        using (var visited = await first.OpenAsync(book.Key, Stop)) await visited!.CopyAllAsync(2, Stop);

        using var second = await Guest.Peers.DialAsync(twin.Endpoint, Stop);
        await Assert.ThrowsAsync<BookConflictException>(() => second.OpenAsync(book.Key, Stop));
    }
}
