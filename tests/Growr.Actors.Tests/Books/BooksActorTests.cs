using Akka.Actor;
using Akka.Hosting;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tests.Common;
using Growr.Actors.Tests.Feeds;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Books;

/// <summary>A node with tallies and their book; the journal and the storage of cores outlive the node.</summary>
public sealed class BooksActorTests : IDisposable
{
    private readonly TempFolder _folder = new();
    private readonly MemoryCoreStorage _cores = new();
    private readonly SharedCores _shared = new();
    private readonly KeyStore _keys;

    public BooksActorTests() => _keys = KeyStore.Open(_folder.Path, mayCreate: true);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_book_shows_what_was_acknowledged(bool isPublic)
    {
        await using var node = await StartAsync();
        await node.Ask<Replies.Done>(Add("c1", 3));
        var reader = (await BookAfterAsync(node, _cores, version: 3, isPublic)).Read();
        Assert.Equal(3, (int?)reader.Row("c/a")?["count"]);
        Assert.Equal(["e/a/0001", "e/a/0002", "e/a/0003"], reader.Rows("e/").Select(row => row.Key));
    }

    [Fact]
    public async Task A_public_book_is_plain_and_shared_and_a_full_one_neither()
    {
        await using var node = await StartAsync();
        await node.Ask<Replies.Done>(Add("c1", 3));
        var open = await BookAfterAsync(node, _cores, version: 3, isPublic: true);
        var full = await BookAfterAsync(node, _cores, version: 3, isPublic: false);
        Assert.Null(open.Encryption);
        Assert.Contains("e/a/0001", Text(open.Core), StringComparison.Ordinal);
        Assert.DoesNotContain("e/a/0001", Text(full.Core), StringComparison.Ordinal);
        Assert.Throws<BeeCorruptException>(() => new BookReader(full.Core).Row("c/a"));
        Assert.Equal(open.Read().Rows("c/").Select(row => row.Value.ToJsonString()), full.Read().Rows("c/").Select(row => row.Value.ToJsonString()));
        Assert.True(_shared.TryFind(DiscoveryKey.Of(open.Key), out _));
        Assert.False(_shared.TryFind(DiscoveryKey.Of(full.Key), out _));
    }

    [Theory, Slow]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_book_that_starts_again_goes_on_where_its_core_stands(bool isPublic)
    {
        await using (var node = await StartAsync())
        {
            await node.Ask<Replies.Done>(Add("c1", 3));
            await BookAfterAsync(node, _cores, version: 3, isPublic);
        }
        await using var again = await StartAsync();
        var before = _cores.Open(_cores.Keys[0]).Head.LengthBlocks;
        var book = await BookAfterAsync(again, _cores, version: 3, isPublic);
        Assert.Equal(before, book.Core.Head.LengthBlocks);
        await again.Ask<Replies.Done>(Add("c2", 1));
        book = await BookAfterAsync(again, _cores, version: 4, isPublic);
        Assert.Equal(4, (int?)book.Read().Row("c/a")?["count"]);
        Assert.Equal(before + 2, book.Core.Head.LengthBlocks);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Rebuilding_a_book_from_the_journal_gives_identical_bytes_however_the_events_were_grouped(bool isPublic)
    {
        await using var node = await StartAsync();
        for (var i = 1; i <= 5; i++)
        {
            await node.Ask<Replies.Done>(Add($"c{i}", 2));
            await BookAfterAsync(node, _cores, version: 2 * i, isPublic);         // one append a time
        }
        var original = await BookAfterAsync(node, _cores, version: 10, isPublic);
        var rebuilt = await BookAfterAsync(node, new MemoryCoreStorage(), version: 10, isPublic);     // one append for all
        Assert.Equal(original.Key, rebuilt.Key);
        Assert.True(original.Core.Head.IsSameAs(rebuilt.Core.Head));
        Assert.Equal(original.Core.Head.Signature.ToArray(), rebuilt.Core.Head.Signature.ToArray());
        for (var i = 0UL; i < original.Core.Head.LengthBlocks; i++) Assert.Equal(Block(original.Core, i), Block(rebuilt.Core, i));
    }

    [Fact]
    public async Task A_book_that_is_damaged_is_left_out_and_the_others_go_on_also_after_a_restart()
    {
        await using var node = await StartAsync();
        var feeds = node.System.ActorOf(FeedCatalogActor.Props(_cores, _keys, _shared, new FeedQuarantine(_folder.File("quarantine"))));
        var opened = await BookCores.OpenAsync(feeds, Tenant, [TallyBook.Kind, TallyBook.FullKind]);
        var journal = new JournalReader(node.System, node.Journal);
        var books = node.System.ActorOf(BooksActor.Supervised(Tenant, opened.Handles, TallyBook.Fold, feeds, journal));
        await WriteAsync("c1", 1);
        await WriteAsync("c2", 2);
        var (damaged, sound) = (opened.Handles[0], opened.Handles[1]);
        var store = _cores.Open(damaged.Key);
        var newest = store.Head.LengthBlocks - 1;
        store.Commit(new CoreCommit { Expected = store.Head, Blocks = [new LogBlock(newest, new byte[] { 1 })] });
        Assert.ThrowsAny<CoreDamagedException>(() => damaged.Read().Row("c/a"));
        // A reader only suspects damage. The feed answers this after it has decided.
        await feeds.Ask<FeedReplies.InQuarantine>(new FeedCommands.CatchUp(damaged.Key), Answers.Within);
        await WriteAsync("c3", 3);
        Assert.Equal(3, (int?)sound.Read().Row("c/a")?["count"]);
        Assert.Throws<CoreOutOfServiceException>(() => damaged.Read().Row("c/a"));

        await books.GracefulStop(Answers.Within);
        await feeds.GracefulStop(Answers.Within);
        feeds = node.System.ActorOf(FeedCatalogActor.Props(_cores, _keys, _shared, new FeedQuarantine(_folder.File("quarantine"))));
        var again = await BookCores.OpenAsync(feeds, Tenant, [TallyBook.Kind, TallyBook.FullKind]);
        Assert.Equal(sound.Key, Assert.Single(again.Handles).Key);
        var quarantined = Assert.Single(again.OutOfService);
        Assert.Equal(damaged.Key, quarantined.Key);
        Assert.Contains($"block {newest} has other bytes", quarantined.Message, StringComparison.Ordinal);
        Assert.Contains($"growr book rebuild {damaged.Key}", quarantined.Message, StringComparison.Ordinal);

        async Task WriteAsync(string id, long version)
        {
            await node.Ask<Replies.Done>(Add(id, 1));
            await books.Ask<BooksReplies.CaughtUp>(new BooksQueries.AwaitEntry(A, version), Answers.Within);
        }
    }

    [Theory]
    [InlineData(true, "is in conflict: two signed logs differ at 1 blocks on fork 0")]
    [InlineData(false, "a peer has 9 blocks that this node's key signed, but this node has only ")]
    public async Task A_book_that_our_key_signed_otherwise_is_left_out_and_the_others_go_on_also_after_a_restart(bool isProven, string why)
    {
        await using var node = await StartAsync();
        var feeds = node.System.ActorOf(FeedCatalogActor.Props(_cores, _keys, _shared, new FeedQuarantine(_folder.File("quarantine"))));
        var opened = await BookCores.OpenAsync(feeds, Tenant, [TallyBook.Kind, TallyBook.FullKind]);
        var journal = new JournalReader(node.System, node.Journal);
        var books = node.System.ActorOf(BooksActor.Supervised(Tenant, opened.Handles, TallyBook.Fold, feeds, journal));
        await WriteAsync("c1", 1);
        var (stopped, sound) = (opened.Handles[0], opened.Handles[1]);
        var writer = _keys.Writer(BookCores.NameOf(Tenant, stopped.Kind));
        feeds.Tell(isProven
            ? new FeedCommands.StoreConflict(stopped.Key, Commits.Contradiction(writer.KeyPair, ["one"], ["other one"]))
            : new FeedCommands.HeadSeen(stopped.Key, HeadOfACopy(writer)));
        await WriteAsync("c2", 2);
        await WriteAsync("c3", 3);
        Assert.Equal(3, (int?)sound.Read().Row("c/a")?["count"]);
        Assert.Contains(why, Assert.Throws<CoreOutOfServiceException>(() => stopped.Read().Row("c/a")).Message, StringComparison.Ordinal);

        await books.GracefulStop(Answers.Within);
        await feeds.GracefulStop(Answers.Within);
        feeds = node.System.ActorOf(FeedCatalogActor.Props(_cores, _keys, _shared, new FeedQuarantine(_folder.File("quarantine"))));
        var again = await BookCores.OpenAsync(feeds, Tenant, [TallyBook.Kind, TallyBook.FullKind]);
        Assert.Equal(sound.Key, Assert.Single(again.Handles).Key);
        var outOfService = Assert.Single(again.OutOfService);
        Assert.Equal(stopped.Key, outOfService.Key);
        Assert.Contains(why, outOfService.Message, StringComparison.Ordinal);
        Assert.Contains("growr book recover", outOfService.Message, StringComparison.Ordinal);

        async Task WriteAsync(string id, long version)
        {
            await node.Ask<Replies.Done>(Add(id, 1));
            await books.Ask<BooksReplies.CaughtUp>(new BooksQueries.AwaitEntry(A, version), Answers.Within);
        }
    }

    [Fact]
    public async Task What_was_promised_stands_in_the_book_when_who_waits_for_it_is_answered()
    {
        await using var node = await StartAsync();
        var feeds = node.System.ActorOf(FeedCatalogActor.Props(_cores, _keys, _shared, new FeedQuarantine(_folder.File("quarantine"))));
        var handle = (await BookCores.OpenAsync(feeds, Tenant, [TallyBook.FullKind])).Handles[0];
        var journal = new JournalReader(node.System, node.Journal);
        var books = node.System.ActorOf(BooksActor.Supervised(Tenant, [handle], TallyBook.Fold, feeds, journal));
        await books.Ask<BooksReplies.Kept>(new BooksQueries.AwaitPromised(), Answers.Within);

        books.Tell(new BooksCommands.Promise(A, 2));
        books.Tell(new BooksCommands.Promise(A, 1));
        var kept = books.Ask<BooksReplies.Kept>(new BooksQueries.AwaitPromised(), Answers.Within);
        await node.Ask<Replies.Done>(Add("c1", 1));
        await books.Ask<BooksReplies.CaughtUp>(new BooksQueries.AwaitEntry(A, 1), Answers.Within);
        Assert.False(kept.IsCompleted);
        await node.Ask<Replies.Done>(Add("c2", 2));
        await kept;
        Assert.Equal(3, (int?)handle.Read().Row("c/a")?["count"]);
    }

    [Fact]
    public async Task While_the_journal_is_away_whoever_waits_is_told_so_and_what_was_promised_is_kept_once_it_is_back()
    {
        await using var node = await StartAsync();
        var feeds = node.System.ActorOf(FeedCatalogActor.Props(_cores, _keys, _shared, new FeedQuarantine(_folder.File("quarantine"))));
        var handle = (await BookCores.OpenAsync(feeds, Tenant, [TallyBook.FullKind])).Handles[0];
        var books = node.System.ActorOf(BooksActor.Supervised(Tenant, [handle], TallyBook.Fold, feeds, new JournalReader(node.System, node.Journal)));
        await node.Ask<Replies.Done>(Add("c1", 1));
        await books.Ask<BooksReplies.CaughtUp>(new BooksQueries.AwaitEntry(A, 1), Answers.Within);
        await node.Ask<Replies.Done>(Add("c2", 1));

        node.Change("ALTER TABLE journal RENAME TO away");
        books.Tell(new BooksCommands.Promise(A, 3));
        Assert.IsType<BooksReplies.Failing>(await books.Ask<object>(new BooksQueries.AwaitPromised(), Answers.Within));
        Assert.IsType<BooksReplies.Failing>(await books.Ask<object>(new BooksQueries.AwaitEntry(A, 3), Answers.Within));

        node.Change("ALTER TABLE away RENAME TO journal");
        await node.Ask<Replies.Done>(Add("c3", 1));
        while (await books.Ask<object>(new BooksQueries.AwaitPromised(), Answers.Within) is BooksReplies.Failing) { }
        Assert.Equal(3, (int?)handle.Read().Row("c/a")?["count"]);
    }

    [Fact]
    public async Task The_books_of_an_idle_tenant_keep_no_state_and_go_on_when_it_works_again()
    {
        await using var node = await StartAsync();
        await node.Ask<Replies.Done>(Add("c1", 2));
        var folds = 0;
        var (books, handle) = await WriterAsync(node, () => Interlocked.Increment(ref folds));
        await books.Ask<BooksReplies.Kept>(new BooksQueries.AwaitEarlier(), Answers.Within);
        // Asked while it still read, it looks once more before it rests.
        await Wait.UntilAsync("the books have made their state again", async () =>
        {
            await books.Ask<BooksReplies.CaughtUp>(new BooksQueries.AwaitEntry(A, 2), Answers.Within);
            return Volatile.Read(ref folds) >= 2;
        });
        await node.Ask<Replies.Done>(Add("c2", 1));
        await books.Ask<BooksReplies.CaughtUp>(new BooksQueries.AwaitEntry(A, 3), Answers.Within);
        Assert.Equal(["e/a/0001", "e/a/0002", "e/a/0003"], handle.Read().Rows("e/").Select(row => row.Key));
    }

    [Fact, Slow]
    public async Task A_new_writer_can_be_waited_for_until_it_has_written_all_that_its_predecessor_left()
    {
        await using var node = await StartAsync();
        for (var i = 0; i < 400; i++) await node.Ask<Replies.Done>(Add($"c{i}", 3));
        var (books, handle) = await WriterAsync(node, () => { });
        await books.Ask<BooksReplies.Kept>(new BooksQueries.AwaitEarlier(), Answers.Within);
        Assert.Equal(1200, (int?)handle.Read().Row("c/a")?["count"]);
    }

    [Fact]
    public void Blocks_are_made_for_the_head_they_were_planned_on()
    {
        using var cores = new MemoryCoreStorage();
        using var keys = KeyPair.FromSeed(new byte[32]);
        var manifest = Manifest.ForWriter(keys.PublicKey);
        var core = cores.Open(manifest.DeriveKey());
        var writer = new BookWriter(TallyBook.Kind, core);
        core.Commit(Feed.PlanAppend(core, manifest, keys, [new byte[] { 1 }]));     // somebody else appends meanwhile
        Assert.Equal(0UL, writer.Expected.LengthBlocks);
    }

    public void Dispose()
    {
        _cores.Dispose();
        _keys.Dispose();
        _folder.Dispose();
    }

    private Task<TestNode> StartAsync() => TestNode.StartAsync(_folder, WireTypes.Of(CommonWire.Types, TallyWire.Types), akka => akka
        .WithEntities(new EntityActors().Add<Tally, ITallyCommand, ITallyEvent>("tallies", TimeProvider.System))
        .AddHocon(FeedDispatcher.Hocon, HoconAddMode.Append));

    private async Task<(IActorRef Books, BookHandle Handle)> WriterAsync(TestNode node, Action folding)
    {
        var quarantine = new FeedQuarantine(_folder.File("quarantine"));
        var feeds = node.System.ActorOf(FeedCatalogActor.Props(_cores, _keys, _shared, quarantine));
        var handle = (await BookCores.OpenAsync(feeds, Tenant, [TallyBook.FullKind])).Handles[0];
        var journal = new JournalReader(node.System, node.Journal);
        return (node.System.ActorOf(BooksActor.Supervised(Tenant, [handle], Fold, feeds, journal)), handle);

        JournalFold Fold()
        {
            folding();
            return TallyBook.Fold();
        }
    }

    /// <summary>The book once it has caught up, in its own actor over its own feeds; ended again before this returns.</summary>
    private async Task<BookHandle> BookAfterAsync(TestNode node, ICoreStorage cores, long version, bool isPublic)
    {
        var feeds = node.System.ActorOf(FeedCatalogActor.Props(cores, _keys, _shared, new FeedQuarantine(_folder.File("quarantine"))));
        var handles = (await BookCores.OpenAsync(feeds, Tenant, [isPublic ? TallyBook.Kind : TallyBook.FullKind])).Handles;
        var journal = new JournalReader(node.System, node.Journal);
        var books = node.System.ActorOf(BooksActor.Supervised(Tenant, handles, TallyBook.Fold, feeds, journal));
        await books.Ask<BooksReplies.CaughtUp>(new BooksQueries.AwaitEntry(A, version), Answers.Within);
        await books.GracefulStop(Answers.Within);
        await feeds.GracefulStop(Answers.Within);
        return handles[0];
    }

    /// <summary>What a copy of this node that went on would have signed.</summary>
    private static LogHead HeadOfACopy(FeedWriter writer)
    {
        using var cores = new MemoryCoreStorage();
        return Feed.PlanAppend(cores.Open(writer.CoreKey), writer.Manifest, writer.KeyPair, [.. Enumerable.Repeat(Commits.Bytes("other"), 9)]).Head!;
    }

    private static string Text(ICoreReader core) => string.Concat(
        Enumerable.Range(0, (int)core.Head.LengthBlocks).Select(index => System.Text.Encoding.Latin1.GetString(Block(core, (ulong)index))));

    private static byte[] Block(ICoreReader core, ulong index) => core.TryGetBlock(index, out var block) ? block.ToArray() : [];

    private static TallyCommands.Add Add(string id, int amount) => new(A, new CommandId(id), new ActorId("user"), amount);

    private static readonly TenantId Tenant = new("t");
    private static readonly EntityId A = EntityId.Parse("t/tallies/a");
}
