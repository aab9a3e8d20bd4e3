using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Node.Telemetry;

namespace Growr.Host.Tests.Node.Running;

/// <summary>Days of sandboxes: the calendar leaves them alone, and a move that was begun is finished.</summary>
public sealed class SandboxDaysTests
{
    private static readonly DateTimeOffset Morning = new(2028, 2, 27, 9, 0, 0, TimeSpan.Zero);
    private static readonly ActorId Admin = new("admin");

    [Fact]
    public async Task A_date_moves_day_by_day_over_a_leap_day_a_month_end_and_a_change_of_clocks()
    {
        using var folder = new TestFolder();
        await using var node = await StartAsync(folder, new DemoClock(Morning));
        // In Beirut clocks go forward at midnight of 26 March, which is a day without a beginning.
        var sandbox = await OpenAsync(node, "Asia/Beirut");
        Assert.IsType<Replies.Done>(await MoveAsync(node, sandbox, "there", new DateOnly(2028, 3, 31)));
        Assert.Equal(new DateOnly(2028, 3, 31), await node.Dates.TodayAsync(sandbox.Id));
        // Opened, moved, and each of three days of February and thirty of March closed once.
        Assert.Equal(2 + 3 + 30, await VersionAsync(node, sandbox));
    }

    [Fact]
    public async Task The_calendar_neither_moves_a_sandbox_nor_drags_it_back()
    {
        using var folder = new TestFolder();
        var clock = new DemoClock(Morning);
        Organization sandbox,
            still,
            real;
        await using (var node = await StartAsync(folder, clock))
        {
            (sandbox, still) = (
                await OpenAsync(node, "Africa/Nairobi"),
                await OpenAsync(node, "Africa/Nairobi", "Still")
            );
            real = Sandbox("Africa/Nairobi") with { Name = "Real", IsSandbox = false };
            await node.AddOrganizationAsync(real);
            await node.Dates.OpenAsync(real, new CommandId("open"), Admin);
            await MoveAsync(node, sandbox, "ahead", new DateOnly(2028, 4, 1));
            Assert.Equal(new DateOnly(2028, 2, 27), await node.Dates.OfAsync(real.Id));
        }
        clock.GoTo(new DateOnly(2028, 3, 5));
        await using var again = await StartAsync(folder, clock);
        await using var days = DayJob.StartAll(again);
        await again.IdleAsync();
        Assert.Equal(new DateOnly(2028, 2, 27), await again.Dates.TodayAsync(still.Id));
        Assert.Equal(
            (new DateOnly(2028, 4, 1), new DateOnly(2028, 3, 5)),
            (await again.Dates.TodayAsync(sandbox.Id), await again.Dates.TodayAsync(real.Id))
        );
    }

    [Fact]
    public async Task A_move_that_was_cut_short_is_finished_after_the_next_start()
    {
        using var folder = new TestFolder();
        using var log = new StringWriter();
        var (clock, to) = (new DemoClock(Morning), new DateOnly(2029, 2, 1));
        Organization sandbox;
        await using (var node = await StartAsync(folder, clock))
        {
            sandbox = await OpenAsync(node, "Africa/Nairobi");
            var moving = MoveAsync(node, sandbox, "far", to);
            while (await node.Dates.OfAsync(sandbox.Id) < new DateOnly(2028, 3, 2))
                await Task.Yield();
            await node.DisposeAsync();
            await moving.ContinueWith(_ => { }, TaskScheduler.Default);
        }
        await using var again = await OwnNode.StartAsync(
            new NodeSettings { DataFolder = folder.Path, Clock = clock, Log = new NodeLog(log) });
        Assert.True(await again.Dates.OfAsync(sandbox.Id) < to, "It was cut short.");
        await using var days = DayJob.StartAll(again);
        await again.IdleAsync();
        Assert.Equal(to, await again.Dates.TodayAsync(sandbox.Id));
        Assert.Contains("Trial (sandbox): its date goes on from", log.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Of_two_moves_at_once_the_later_day_counts()
    {
        using var folder = new TestFolder();
        await using var node = await StartAsync(folder, new DemoClock(Morning));
        var sandbox = await OpenAsync(node, "Africa/Nairobi");
        var replies = await Task.WhenAll(
            MoveAsync(node, sandbox, "a", new DateOnly(2028, 4, 1)),
            MoveAsync(node, sandbox, "b", new DateOnly(2028, 5, 1)),
            MoveAsync(node, sandbox, "c", new DateOnly(2028, 5, 1))
        );
        Assert.Equal(new DateOnly(2028, 5, 1), await node.Dates.OfAsync(sandbox.Id));
        Assert.All(replies[1..], reply => Assert.IsType<Replies.Done>(reply));
        // Who wanted less came first, or is told that the day is over by now.
        if (replies[0] is Replies.Refused refused)
            Assert.Equal(Codes.Validation, refused.Refusal.Code);
    }

    [Fact]
    public async Task A_sandbox_has_no_public_book_and_shares_none_where_others_share_all()
    {
        using var folder = new TestFolder();
        await using var node = await OwnNode.StartAsync(
            new NodeSettings
            {
                DataFolder = folder.Path,
                Clock = new DemoClock(Morning),
                SharesFullBooks = true,
            }
        );
        var (sandbox, real) = (
            await OpenAsync(node, "Africa/Nairobi"),
            Sandbox("Africa/Nairobi") with
            {
                Name = "Real",
                IsSandbox = false,
            }
        );
        await node.AddOrganizationAsync(real);
        Assert.All(node.BooksOf(real.Id).Handles, book => Assert.True(book.IsShared));
        Assert.Equal(
            ["projects", "loans", "funding", "payments"],
            node.BooksOf(sandbox.Id)
                .Handles.Where(book => !book.IsShared && !book.Kind.IsPublic)
                .Select(book => book.Kind.Name)
        );
        Assert.Equal(4, node.BooksOf(sandbox.Id).Handles.Count);
    }

    [Fact]
    public async Task Lists_of_the_command_line_say_which_organization_is_a_sandbox()
    {
        using var folder = new TestFolder();
        await using (var node = await StartAsync(folder, new DemoClock(Morning)))
            await OpenAsync(node, "Africa/Nairobi");
        Assert.Contains(
            "Books of Trial (sandbox)",
            string.Join('\n', (await InProcess.RunAsync("book", "audit", "--data", folder.Path)).Output),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "loans of Trial (sandbox)",
            (await InProcess.RunAsync("book", "key", "loans", "--data", folder.Path)).Output
        );
    }

    [Fact, Slow]
    public async Task A_node_with_only_a_sandbox_does_not_say_that_it_has_no_books()
    {
        using var folder = new TestFolder();
        await using (var node = await StartAsync(folder, TimeProvider.System))
            await OpenAsync(node, "Africa/Nairobi");
        await using var growr = GrowrProcess.Start(
            "run", "--data", folder.Path, "--listen", "127.0.0.1:0", "--http", "127.0.0.1:0");
        var line = "";
        while (!line.Contains("books", StringComparison.Ordinal))
            line = await growr.LineAsync();
        Assert.Equal("There are no public books.", line);
    }

    private static Task<GrowrNode> StartAsync(TestFolder folder, TimeProvider clock) =>
        OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Clock = clock });

    private static async Task<Organization> OpenAsync(GrowrNode node, string timeZone, string name = "Trial")
    {
        var sandbox = Sandbox(timeZone) with { Name = name };
        await node.AddOrganizationAsync(sandbox);
        await node.Dates.OpenAsync(sandbox, new CommandId("open"), Admin);
        return sandbox;
    }

    private static Task<CommandReply> MoveAsync(GrowrNode node, Organization sandbox, string command, DateOnly to) =>
        node.Sandboxes.MoveAsync(sandbox.Id, new CommandId(command), Admin, to);

    /// <summary>How many events the business days of a sandbox have.</summary>
    internal static async Task<long> VersionAsync(GrowrNode node, Organization sandbox)
    {
        var closed = (await node.Dates.FindAsync(sandbox.Id))!.Ends![0].On;
        var (id, command) = (BusinessDay.IdOf(sandbox.Id), new CommandId("look"));
        var reply = await node.Entities.Send(new BusinessDayCommands.CloseDay(id, command, Admin, closed));
        return Assert.IsType<Replies.Done>(reply).Version;
    }

    private static Organization Sandbox(string timeZone) =>
        new()
        {
            Id = new TenantId(Ids.NewOrdered()),
            Name = "Trial",
            LegalName = "Trial",
            Kind = OrganizationKind.Cooperative,
            Country = "KE",
            TimeZone = timeZone,
            Locale = "en",
            Currency = Currency.Parse("KES"),
            IsSandbox = true,
        };
}
