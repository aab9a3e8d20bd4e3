using System.CommandLine;
using System.Globalization;
using System.Text;
using Growr.Actors.Books;
using Growr.Host.Cli;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary>
/// <c>growr book read|verify|follow</c>: another node's book, believed only as far as its signatures go; <c>growr book audit</c>: the
/// stored ones of this node.
/// </summary>
public static class BookCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var key = new Argument<string>("KEY") { Description = "The book's key: 52 characters (z-base-32) or 64 (hex)." };
        var prefix = new Option<string>("--prefix") { Description = "Only entries whose keys start with this.",
            DefaultValueFactory = _ => "", HelpName = "P" };
        var limit = new Option<ulong?>("--limit") { Description = "At most this many entries.", HelpName = "N", CustomParser = Arguments.Count };
        var json = new Option<bool>("--json") { Description = "Print one JSON object, for programs; follow prints one "
            + "on each line." };
        var (source, encryptionKey) = (new SourceOptions(), new EncryptionKeyOption());

        var read = new Command("read", "Print a book's entries.") { key, prefix, limit, json };
        read.SetAction((arguments, stop) =>
        {
            var (below, most) = (arguments.GetValue(prefix)!, arguments.GetValue(limit));
            var isPart = below.Length > 0 || most is not null;
            return WithBookAsync(arguments, (book, print) => isPart
                ? ReadPartAsync(book, below, most, print, stop)
                : ReadAsync(book, print, stop), stop, isSparse: isPart);
        });
        var verify = new Command("verify", "Fetch a book and check every block, the tree over them and the signature.") { key, json };
        verify.SetAction((arguments, stop) => WithBookAsync(arguments, (book, print) => VerifyAsync(book, print, stop), stop));
        var follow = new Command("follow",
            "Print a book's entries, then new ones as they are written, until stopped.") { key, prefix, limit, json };
        follow.SetAction((arguments, stop) => WithBookAsync(arguments, (book, print) =>
            FollowAsync(book, arguments.GetValue(prefix)!, arguments.GetValue(limit), print, stop), stop,
            runsUntilStopped: arguments.GetValue(limit) is null));
        foreach (var command in (Command[])[read, verify, follow])
        {
            source.AddTo(command);
            encryptionKey.AddTo(command);
        }
        return new Command("book", "Read, verify or follow books of other nodes, and maintain those of this one.")
        {
            read, verify, follow, KeyCommand.Build(output, errors), AuditCommand.Build(output, errors), RebuildCommand.Build(output, errors),
            RecoverCommand.Build(output, errors),
            AcceptLossCommand.Build(output, errors),
        };

        async Task<int> WithBookAsync(ParseResult arguments, Func<BookContent, Output, Task<int>> use,
            CancellationToken stop, bool isSparse = false, bool runsUntilStopped = false)
        {
            try
            {
                var print = new Output(output, errors, arguments.GetValue(json));
                var bookKey = Arguments.Key(arguments.GetValue(key)!);
                var from = await source.ReadAsync(arguments, print.Progress, stop);
                var secret = encryptionKey.Read(arguments);
                await using var book = await RemoteBook.OpenAsync(bookKey, from, isSparse);
                using var content = new BookContent(book, secret);
                return await use(content, print);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                if (runsUntilStopped) return 0;
                throw new UserError("stopped before the whole book was fetched, so it was not checked.",
                    UserError.Stopped);
            }
        }
    }

    private static async Task<int> ReadAsync(BookContent content, Output print, CancellationToken stop)
    {
        var head = await CatchUpAsync(content.Book, print, stop);
        if (head.LengthBlocks == 0) return PrintEmpty(content.Book, head, print);
        return Print(content.Book, head, content.Entries("", limit: null), $"{head.LengthBlocks} blocks, every one verified.", print);
    }

    /// <summary>Fetches no more of the book than the entries asked for take.</summary>
    private static async Task<int> ReadPartAsync(BookContent content, string prefix, ulong? limit, Output print, CancellationToken stop)
    {
        var head = await CatchUpAsync(content.Book, print, stop);
        if (head.LengthBlocks == 0) return PrintEmpty(content.Book, head, print);
        var entries = await content.FetchEntriesAsync(prefix, limit, content.Book.Patience, print.Progress, stop);
        return Print(content.Book, head, entries, $"{content.CountHeld()} of its {head.LengthBlocks} blocks were fetched, every one verified.", print);
    }

    /// <summary>An empty log carries no signature: it is read only when peers report that its writer emptied it.</summary>
    /// <exception cref="UserError">Nobody reports that, so the book may be elsewhere.</exception>
    private static int PrintEmpty(RemoteBook book, LogHead head, Output print) => book.ClaimedFork > 0
        ? Print(book, head, [], $"peers report that its writer removed every block (fork {book.ClaimedFork}); no signature proves that.", print)
        : throw NothingSigned(book);

    private static UserError NothingSigned(RemoteBook book) => new(
        $"no peer has a block of book {book.Key}, so there is no signature to check. Check the key, or try again when its writer is online.");

    private static int Print(RemoteBook book, LogHead head, List<BookEntryView> entries, string blocks, Output print)
    {
        if (print.IsJson) print.Json(new { key = book.Key.ToId(), keyHex = book.Key.ToHex(), length = head.LengthBlocks, entries });
        foreach (var entry in entries) print.Say(entry.Line);
        print.Progress($"{entries.Count} entries of book {book.Key}; {blocks}");
        return 0;
    }

    private static async Task<int> VerifyAsync(BookContent content, Output print, CancellationToken stop)
    {
        var book = content.Book;
        if ((await CatchUpAsync(book, print, stop)).LengthBlocks == 0) throw NothingSigned(book);
        var report = CoreAudit.Run(book.Core, blocks => print.Progress($"{blocks} blocks checked"));
        if (report.Fault is { } fault)
            throw new UserError($"book {book.Key} is not what its writer signed: {fault}{At(report.BlockIndex)}. Do not trust this copy; ask another peer.");
        var entries = content.Entries("", limit: null).Count;
        var head = report.Head;
        if (print.IsJson)
            print.Json(new
            {
                key = book.Key.ToId(), keyHex = book.Key.ToHex(), length = head.LengthBlocks, fork = head.Fork, sizeBytes = head.SizeBytes,
                treeHash = head.TreeHash.ToHex(), entries, verified = true,
            });
        else
            print.Say(string.Create(CultureInfo.InvariantCulture,
                $"Book {book.Key} is intact: {head.LengthBlocks} blocks, {head.SizeBytes} bytes, {entries} entries, fork {head.Fork},\ntree hash {head.TreeHash}, signed by its writer."));
        return 0;
    }

    private static async Task<int> FollowAsync(BookContent content, string prefix, ulong? limit, Output print, CancellationToken stop)
    {
        var book = content.Book;
        var (seen, left) = (0UL, limit ?? ulong.MaxValue);
        TimeSpan? patience = book.Patience;
        while (left > 0)
        {
            await book.CatchUpAsync(patience, print.Progress, stop);
            patience = null;
            var length = seen == 0 ? book.Core.Head.LengthBlocks : Math.Max(seen, book.Core.ContiguousLengthBlocks);
            var news = seen == 0
                ? content.Read(length, tree => tree.Range(BookReader.Below(prefix)).Select(BookEntryView.Of).OrderBy(entry => entry.Seq))
                : content.Read(length, tree => Changes(tree, seen, prefix));
            seen = length;
            foreach (var entry in news.TakeWhile(_ => left > 0))
            {
                if (print.IsJson) print.Json(entry);
                else print.Say(entry.Line);
                left--;
            }
        }
        return 0;
    }

    private static Task<LogHead> CatchUpAsync(RemoteBook book, Output print, CancellationToken stop) =>
        book.CatchUpAsync(book.Patience, print.Progress, stop);

    /// <summary>What was put and deleted from a block on: the blocks themselves, so that nothing else is read again.</summary>
    private static IEnumerable<BookEntryView> Changes(BeeTree tree, ulong from, string prefix)
    {
        var start = Encoding.UTF8.GetBytes(prefix);
        return tree.History(new BeeHistoryRange { From = from })
            .Where(change => change.Entry.Key.Span.StartsWith(start))
            .Select(BookEntryView.Of);
    }

    private static string At(ulong? block) => block is { } index ? $" at block {index}" : "";
}
