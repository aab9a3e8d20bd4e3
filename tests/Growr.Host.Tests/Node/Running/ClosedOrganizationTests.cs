using Akka.Actor;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Features.Backups;
using Growr.Features.Core;
using Growr.Features.Newcomers;
using Growr.Features.Projects;
using Growr.Host.Demo;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Node.Running;

/// <summary>A node with many organizations is ready before their books are open.</summary>
public sealed class ClosedOrganizationTests(ToldFolder told) : IDisposable
{
    private readonly TestFolder _folder = told.Copy();
    private readonly TestClock _clock = new(new(2026, 9, 1, 9, 0, 0, TimeSpan.Zero));

    private NodeSettings Settings =>
        new() { DataFolder = _folder.Path, Clock = _clock, HasSessions = true, OpenedAtStartMax = 0 };

    private TenantId Demo => new OrganizationFile(_folder.Path).Read()[0].Id;

    [Fact]
    public async Task A_request_opens_only_its_organization()
    {
        Add(1);
        // Without its books, a first answer that did not wait for the journal would be empty.
        Directory.Delete(Path.Combine(_folder.Path, NodeFolder.CoresName), recursive: true);
        await using var node = await OwnNode.StartAsync(Settings);
        await node.ServeAsync();
        await node.IdleAsync();
        Assert.Empty(OpenIn(node));

        Assert.Single((await new Lender(node.Get<Gate>(), Demo).AskAsync(new ListProjects())).Edges);

        Assert.Equal([Demo], OpenIn(node));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_public_sees_closed_organizations_and_opens_only_those_whose_books_are_lost(bool areLost)
    {
        if (areLost) Directory.Delete(Path.Combine(_folder.Path, NodeFolder.CoresName), recursive: true);
        await using var node = await OwnNode.StartAsync(Settings);
        await node.ServeAsync();

        Assert.Single((await node.Get<Gate>().AskAsync(Caller.Public, new GetMarketSummary())).Lenders);

        Assert.Equal(areLost, OpenIn(node).Contains(Demo));
    }

    [Fact]
    public async Task Missed_days_are_closed_before_a_closed_organization_gives_its_date()
    {
        await using var node = await OwnNode.StartAsync(Settings);
        await using var days = DayJob.StartAll(node);
        await node.IdleAsync();
        Assert.True(await node.Dates.OfAsync(Demo) < _clock.Today);

        Assert.Equal(_clock.Today, await node.Dates.TodayAsync(Demo));
    }

    [Fact]
    public async Task A_woken_job_opens_its_organization_and_finds_the_others_after_the_warm_up()
    {
        var idle = Add(1)[0];
        await using var node = await OwnNode.StartAsync(Settings);
        var job = new OpenBooksNotes(node);
        await using var started = node.Get<Scheduler>().Start(job);
        await node.IdleAsync();
        await job.RunNowAsync(Demo);
        Assert.Equal([Demo], job.FoundOpen);
        Assert.Equal([Demo], OpenIn(node));

        await using var opening = await node.Opening.WarmUpAsync();
        await node.IdleAsync();

        Assert.Contains(idle, job.FoundOpen);
    }

    [Fact]
    public async Task A_peer_reads_a_public_book_without_opening_its_organization()
    {
        await using var node = await OwnNode.StartAsync(Settings);

        Assert.NotEmpty((await ReadAsync(told.Key("loans", isPublic: true))).Output);
        (await ReadAsync(told.Key("loans", isPublic: false))).Fails("does not offer book");

        Assert.Empty(OpenIn(node));

        Task<GrowrResult> ReadAsync(CoreKey book) =>
            InProcess.RunAsync("book", "read", book.ToId(), "--peer", $"{node.Endpoint}");
    }

    [Fact]
    public async Task A_damaged_event_is_found_before_the_first_command()
    {
        DamageAnEvent();
        await using var node = await OwnNode.StartAsync(Settings with { Log = new TestLog() });
        var today = (await node.Dates.OfAsync(Demo))!.Value;

        var reply = await node.Entities.Send(
            new BusinessDayCommands.CloseDay(BusinessDay.IdOf(Demo), new("close"), ActorId.System, today));

        Assert.Equal(Codes.OrgStopped, Assert.IsType<Replies.Refused>(reply).Refusal.Code);
    }

    [Fact]
    public async Task A_damaged_event_is_found_before_the_first_answer()
    {
        DamageAnEvent();
        await using var node = await OwnNode.StartAsync(Settings with { Log = new TestLog() });
        await node.ServeAsync();
        await node.IdleAsync();

        var refused = await Assert.ThrowsAsync<RefusedError>(
            () => new Lender(node.Get<Gate>(), Demo).AskAsync(new ListProjects()));

        Assert.Equal(Codes.OrgStopped, refused.Refusal.Code);
    }

    [Fact]
    public async Task A_damaged_event_is_found_before_a_copy_is_made()
    {
        DamageAnEvent();
        await using var node = await OwnNode.StartAsync(Settings with { Log = new TestLog() });
        await node.ServeAsync();

        await node.Get<OrganizationCopies>().RunNowAsync(Demo);

        Assert.True(node.Guard.HasStopped(Demo));
    }

    [Theory]
    [InlineData("head")]
    [InlineData("signature")]
    [InlineData("conflict")]
    [InlineData("quarantine")]
    public async Task A_closed_book_that_is_out_of_service_is_not_read(string fault)
    {
        var key = told.Key("loans", isPublic: true);
        if (fault == "head") ToldFolder.Change(_folder, key, 'H', null, bytes => bytes[..7]);
        else if (fault == "signature") ToldFolder.Change(_folder, key, 'H', null, ToldFolder.Flip);
        else if (fault == "conflict") ToldFolder.Contradict(_folder, "loans", isPublic: true);
        else new FeedQuarantine(Path.Combine(_folder.Path, NodeFolder.QuarantineName)).Add(key, "It was damaged.");

        await using var node = await OwnNode.StartAsync(Settings with { Log = new TestLog() });

        Assert.Throws<CoreOutOfServiceException>(() => node.BooksOf(Demo).Read("loans", isPublic: true));
    }

    [Fact]
    public async Task Other_jobs_find_their_work_although_a_closed_organization_is_deleted()
    {
        var deleted = Add(1)[0];
        await using var node = await OwnNode.StartAsync(Settings);
        var job = new OpenBooksNotes(node);
        await using var started = node.Get<Scheduler>().Start(job);
        await node.DropBooksAsync(deleted);

        await using var opening = await node.Opening.WarmUpAsync();
        await node.IdleAsync();

        Assert.Equal([Demo], job.FoundOpen);
    }

    [Fact]
    public async Task Books_that_are_deleted_while_they_open_do_not_come_back()
    {
        await using var node = await OwnNode.StartAsync(Settings);
        var books = node.BooksOf(Demo);
        var opening = books.OpenAsync();

        await node.DropBooksAsync(Demo);
        await opening;

        Assert.False(books.IsWritten);
        Assert.Empty(node.Folder.Cores.Keys);
    }

    [Fact, Slow]
    public async Task The_feeds_of_an_idle_organization_end_and_a_command_wakes_them()
    {
        await using var node = await OwnNode.StartAsync(Settings with { SleepAfter = TimeSpan.FromMilliseconds(100) });
        await node.ServeAsync();
        var lender = new Lender(node.Get<Gate>(), Demo);
        await lender.ProjectAsync("Goats");
        var feeds = (ActorRefWithCell)node.Feeds;
        await Wait.UntilAsync(() => feeds.Children.All(child => child.Path.Name == "patrol"));

        await lender.ProjectAsync("Bees");

        Assert.Equal(3, (await lender.AskAsync(new ListProjects())).Edges.Length);
    }

    [Fact, Slow]
    public async Task The_program_lists_all_books_of_a_large_node_and_opens_them_unasked()
    {
        Add(RunCommand.OpenedAtStartMax);
        var today = $"{TimeProvider.System.GetUtcNow():yyyy-MM-dd}";
        await using var growr = GrowrProcess.Start(
            "run", "--data", _folder.Path, "--listen", "127.0.0.1:0", "--today", today, "--json");

        var books = (await growr.JsonAsync()).GetProperty("books").EnumerateArray().ToList();
        Assert.Equal(4 * (RunCommand.OpenedAtStartMax + 1), books.Count);
        var loans = books.Single(book => book.GetProperty("key").GetString() == told.Key("loans", true).ToId());
        Assert.NotEqual(0, loans.GetProperty("length").GetInt64());
        await growr.SaysAsync(" closed");
        await growr.SignalAsync("TERM");
        Assert.Equal(0, (await growr.EndAsync()).ExitCode);
    }

    public void Dispose() => _folder.Dispose();

    private static List<TenantId> OpenIn(GrowrNode node) =>
        [.. node.Books.Where(books => !books.Value.IsClosed).Select(books => books.Key)];

    private void DamageAnEvent()
    {
        using var journal = new SqliteDatabase(Path.Combine(_folder.Path, "journal.db"), DatabaseOptions.Unpooled);
        journal.Change(connection => connection.Run("""
            INSERT INTO journal (created, deleted, persistence_id, sequence_number, message, manifest, identifier)
            SELECT created, deleted, @p1, 1, x'7b', manifest, identifier FROM journal
            WHERE persistence_id LIKE @p2 LIMIT 1
            """, $"{Demo}/{EntityKinds.Loans}/damaged", $"{Demo}/{EntityKinds.Loans}/%"));
    }

    private List<TenantId> Add(int count)
    {
        var file = new OrganizationFile(_folder.Path);
        var added = Enumerable.Range(1, count).Select(number => DemoCommand.Cooperative(new(Ids.NewOrdered()), number))
            .ToList();
        added.ForEach(file.Add);
        return added.ConvertAll(organization => organization.Id);
    }

    /// <summary>Looks at every organization once, and notes those whose books were open for its run.</summary>
    private sealed class OpenBooksNotes(GrowrNode node) : Job<TenantId>("notes")
    {
        public List<TenantId> FoundOpen { get; } = [];

        public override int KeysAtOnceMax => 1;

        public override Task<IEnumerable<TenantId>> FindAsync() => Found(node.OrganizationsHere.Select(one => one.Id));

        public override Task<Next> RunAsync(TenantId key, CancellationToken stop)
        {
            if (!node.BooksOf(key).IsClosed) FoundOpen.Add(key);
            return Task.FromResult(Next.Done);
        }
    }
}
