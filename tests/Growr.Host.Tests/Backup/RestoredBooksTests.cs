using Akka.Actor;
using Growr.Actors.Feeds;
using Growr.Host.Books;
using Growr.Host.Demo;
using Growr.Host.Tests.Support;
using Growr.Hypercore.Crypto;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup;

/// <summary>The old node went on after the backup. What it signed is never contradicted.</summary>
public sealed class RestoredBooksTests : IDisposable
{
    private readonly TestFolder _place = new();
    private readonly TestFolder _old;

    public RestoredBooksTests(ToldFolder told) => _old = told.Copy();

    [Fact]
    public async Task Public_books_take_nothing_new_until_peers_could_show_what_they_hold()
    {
        var signed = Public(_old.Path);
        await RestoreAsync(_old.Path, "restored");
        await GoOnAsync(_old.Path, days: 31);
        Assert.NotEqual(signed, Public(_old.Path));
        await GoOnAsync(In("restored"), days: 33);
        Assert.Equal(signed, Public(In("restored")));
        // A backup of that time waits, too.
        await RestoreAsync(In("restored"), "again");
        await GoOnAsync(In("again"), days: 2);
        Assert.Equal(signed, Public(In("again")));
        // Nobody has shown anything, and nothing else happens.
        await WaitAsync(In("restored"), signed);
        Assert.NotEqual(signed, Public(In("restored")));
        Assert.False(File.Exists(In("restored/restored.events")));
    }

    [Fact]
    public async Task A_book_of_which_peers_hold_more_stands_still_and_says_so()
    {
        var signed = Public(_old.Path);
        await RestoreAsync(_old.Path, "restored");
        await GoOnAsync(_old.Path, days: 31);
        var (key, newer) = Public(_old.Path).Except(signed).First();
        var shown = new FeedCommands.HeadSeen(key, HeadOf(_old.Path, key));
        await GoOnAsync(In("restored"), days: 33);
        await GoOnAsync(In("restored"), days: 2, during: node => node.Feeds.Tell(shown));
        await GoOnAsync(In("restored"), days: 2, pause: TimeSpan.Zero, during: node =>
        {
            var stopped = Assert.Single(node.BooksOf(node.Organizations.Single().Id).OutOfService);
            Assert.Contains($"a peer has {newer.Length} blocks that", stopped.Message, StringComparison.Ordinal);
            Assert.Contains("or the newest backup", stopped.Message, StringComparison.Ordinal);
        });
        Assert.Equal(signed[key], Public(In("restored"))[key]);
    }

    [Fact]
    public async Task After_the_loss_is_accepted_the_organization_writes_new_books_and_the_old_ones_stay()
    {
        var signed = Public(_old.Path);
        var (key, length) = (signed.First().Key, signed.First().Value.Length);
        string[] accept = ["book", "accept-loss", "Ahero Growers", "--data", _old.Path];
        (await InProcess.RunAsync(accept)).Fails("holds anything that is lost");
        (await InProcess.RunAsync("book", "accept-loss", "Ahero", "--data", _old.Path)).Fails("no organization");
        ToldFolder.Contradict(_old, "loans", isPublic: true);

        var accepted = await InProcess.RunAsync([.. accept, "--reason", "The disk\nfailed."]);
        await GoOnAsync(_old.Path, days: 31, during: node =>
        {
            Assert.Empty(node.BooksOf(node.Organizations.Single().Id).OutOfService);
            Assert.Equal("The disk failed.", node.Organizations.Single().RestartReason);
        });

        var written = Public(_old.Path);
        Assert.Equal((0, 4, 8), (accepted.ExitCode, written.Count, written.Keys.Union(signed.Keys).Count()));
        Assert.All(written, book => Assert.NotEqual(0UL, book.Value.Length));
        Assert.All(written.Keys, one => Assert.Contains(one.ToId(), string.Concat(accepted.Output)));
        Assert.Equal(length, HeadOf(_old.Path, key).LengthBlocks);
        Assert.Equal(0, (await InProcess.RunAsync("book", "audit", "--data", _old.Path)).ExitCode);
        (await InProcess.RunAsync(accept)).Fails("holds anything that is lost");
    }

    [Fact]
    public async Task Newer_books_from_the_old_disk_are_not_continued()
    {
        await RestoreAsync(_old.Path, "restored");
        await GoOnAsync(_old.Path, days: 31);
        Directory.Delete(In("restored/cores"), recursive: true);
        Directory.Move(Path.Combine(_old.Path, "cores"), In("restored/cores"));
        var refused = await Assert.ThrowsAsync<UserError>(() => GoOnAsync(In("restored"), days: 33));
        Assert.Contains("It is an old copy", refused.Message, StringComparison.Ordinal);
        Assert.Contains("Restore the newest copy", refused.Message, StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _old.Dispose();
        _place.Dispose();
    }

    private string In(string name) => Path.Combine(_place.Path, name);

    private async Task RestoreAsync(string from, string to)
    {
        var backup = In($"backup for {to}");
        string[] passphrase = ["--passphrase-file", _place.Write("passphrase", "four random words here")];
        Assert.Equal(0, (await InProcess.RunAsync(["backup", "--data", from, "--to", backup, .. passphrase])).ExitCode);
        Assert.Equal(0, (await InProcess.RunAsync(["restore", backup, "--data", In(to), .. passphrase])).ExitCode);
    }

    /// <summary>Runs a node on which nobody does anything, until its public books have grown.</summary>
    private static async Task WaitAsync(string folder, Dictionary<CoreKey, (ulong Length, Hash TreeHash)> signed)
    {
        var clock = new DemoClock(new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero));
        var pause = TimeSpan.FromSeconds(3);
        var settings = new NodeSettings
        {
            DataFolder = folder,
            Clock = clock,
            PauseAfterRestore = pause,
        };
        await using var node = await OwnNode.StartAsync(settings);
        var books = node.BooksOf(node.Organizations.Single().Id).Handles.Where(book => book.Kind.IsPublic).ToList();
        await Wait.UntilAsync(() => books.Any(book => book.Core.Head.LengthBlocks != signed[book.Key].Length));
    }

    /// <summary>Runs a node for some of its days. When a month is over, its figures are published.</summary>
    private static async Task GoOnAsync(
        string folder,
        int days,
        TimeSpan? pause = null,
        Action<GrowrNode>? during = null
    )
    {
        var clock = new DemoClock(new DateTimeOffset(2026, 1, 12, 9, 0, 0, TimeSpan.Zero));
        var settings = new NodeSettings { DataFolder = folder, Clock = clock };
        if (pause is { } time)
            settings = settings with { PauseAfterRestore = time };
        await using var node = await OwnNode.StartAsync(settings);
        var tenant = node.Organizations.Single().Id;
        during?.Invoke(node);
        var today = (await node.Dates.OfAsync(tenant))!.Value;
        clock.GoTo(today.AddDays(days));
        // A round of the books fails if one of them is stopped in its middle. The node's own job asks again, too.
        Assert.Null(await Wait.ForAsync(
            async () => await Record.ExceptionAsync(
                () => new EndOfDay(node, tenant).CloseAsync(today.AddDays(days - 1))),
            fault => fault is not AskTimeoutException));
    }

    private static Dictionary<CoreKey, (ulong Length, Hash TreeHash)> Public(string folder)
    {
        using var books = new StoredBooks(folder);
        return books
            .Books.Where(book => book.Kind is { IsPublic: true })
            .ToDictionary(
                book => book.Key,
                book =>
                {
                    var head = books.Cores.Open(book.Key).Head;
                    return (head.LengthBlocks, head.TreeHash);
                }
            );
    }

    private static LogHead HeadOf(string folder, CoreKey key)
    {
        using var books = new StoredBooks(folder);
        return books.Cores.Open(key).Head;
    }
}
