using Akka.Actor;
using Akka.Hosting;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Funding;
using Growr.Actors.Tests.Books;
using Growr.Actors.Tests.Support;
using Growr.Hypercore.Log;

namespace Growr.Actors.Tests.Common.Checkpoints;

/// <summary>A funding account and the books, as actors, in two starts with a checkpoint between them.</summary>
[Slow]
public sealed class LongEntityTests : IDisposable
{
    private static readonly EntityId Funds = Coop.AccountOf(Coop.Public);
    private static readonly Lazy<Coop> Lender = new(() =>
    {
        var coop = new Coop();
        var loan = coop.Lend(1, Coop.Shillings(10_000_00));
        for (var i = 0; i < 60; i++) coop.RepayMobile(loan, Coop.Shillings(10_00));
        return coop;
    });

    private readonly CheckpointFolder _data = new(Lender.Value.Ledger.Entries);
    private readonly MemoryCoreStorage _cores = new();

    [Fact]
    public async Task The_second_start_reads_no_old_event()
    {
        await FirstStartAsync();
        _data.ChangeJournal(
            $"UPDATE journal SET message = x'00' WHERE persistence_id = '{Funds}' AND sequence_number < 9");
        await SecondStartAsync();
    }

    [Theory]
    [InlineData("DELETE FROM checkpoint_page")]
    [InlineData("UPDATE checkpoint_head SET data = substr(data, 2)")]
    public async Task Callers_do_not_notice_damaged_rows(string damage)
    {
        await FirstStartAsync();
        _data.Change(damage);
        await SecondStartAsync();
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5 * 4096)]
    public async Task Callers_do_not_notice_a_damaged_file(int from)
    {
        await FirstStartAsync();
        _data.Overwrite(from);
        await SecondStartAsync();
    }

    public void Dispose()
    {
        _cores.Dispose();
        _data.Dispose();
    }

    private async Task FirstStartAsync()
    {
        // The books have the last repayment still before them.
        var last = Lender.Value.Ledger.Entries
            .FindLast(one => one.EntityId.Kind == EntityKinds.Payments && one.Seq == 1)!;
        _data.ChangeJournal($"""
            CREATE TABLE later AS SELECT * FROM journal WHERE ordering >= {last.Offset};
            DELETE FROM journal WHERE ordering >= {last.Offset}
            """);
        await RunAsync(node => node.Ask<FundingView>(new FundingQueries.GetFunding(Funds)));
        Assert.Equal(2, _data.Count("checkpoint_head"));
        _data.ChangeJournal("INSERT INTO journal SELECT * FROM later");
    }

    private async Task SecondStartAsync()
    {
        var (ledger, before) = (Lender.Value.Ledger, Lender.Value.Account(Coop.Public));
        var paid = ledger.Commands.OfType<FundingCommands.RegisterCollection>().First();
        var books = await RunAsync(async node =>
        {
            var again = await node.Ask<Replies.Done>(paid with { CommandId = new("again") });
            var now = await node.Ask<FundingView>(new FundingQueries.GetFunding(Funds));
            Assert.Equal((before.Version, before.Available, before.Income), (again.Version, now.Available, now.Income));
        });
        Assert.All(books, book => Assert.Equal(
            2 + ledger.Rows(book.Kind.Name, book.Kind.IsPublic).Count, (int)book.Core.Head.LengthBlocks));
    }

    private async Task<IReadOnlyList<BookHandle>> RunAsync(Func<TestNode, Task> work)
    {
        using var keys = KeyStore.Open(_data.Folder.Path, mayCreate: true);
        await using var node = await TestNode.StartAsync(_data.Folder, NodeTypes.All, akka => akka
            .WithCheckpoints(_data.Database).AddHocon(FeedDispatcher.Hocon, HoconAddMode.Append)
            .WithEntities(new EntityActors()
                .Add<FundingAccount, IFundingCommand, IFundingEvent>(Funds.Kind, TimeProvider.System)));
        await work(node);
        var feeds = node.System.ActorOf(
            FeedCatalogActor.Props(_cores, keys, new SharedCores(), new FeedQuarantine(_data.Folder.File("damaged"))));
        var books = (await BookCores.OpenAsync(feeds, Ledger.Tenant, AllBooks.Kinds)).Handles;
        await node.System.ActorOf(BooksActor.Supervised(
                Ledger.Tenant, books, AllBooks.Fold, feeds, new JournalReader(node.System, node.Journal)))
            .Ask<BooksReplies.Kept>(new BooksQueries.AwaitEarlier(), Answers.Within);
        return books;
    }
}
