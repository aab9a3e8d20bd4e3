using System.CommandLine;
using System.Net;
using Growr.Actors.Books;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Features.Backups.Archives;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary><c>growr book recover</c>: what a restored node does when a witness holds more than its backup.</summary>
internal static class RecoverCommand
{
    private const string ListName = "recovered.txt";

    public static Command Build(TextWriter output, TextWriter errors)
    {
        var peer = new Option<string>("--peer")
        {
            Description = "A witness that holds the books.",
            HelpName = "HOST:PORT",
            Required = true,
        };
        var data = DataOption.Of("Data folder of a stopped node.");
        var partial = new Option<bool>("--accept-gaps") { Description = "Continue even if the peer lacks blocks." };
        var json = new Option<bool>("--json") { Description = "One line of JSON for each organization." };
        var command = new Command(
            "recover", "After a restore, copy newer books back, list what the backup lacks, and begin new books.")
        {
            peer, data, partial, json,
        };
        var reason = new ReasonOption(command);
        var owner = new OwnerOptions(command, data, "The PostgreSQL that has the node's events");
        command.SetAction((arguments, stop) => RunAsync(
            Arguments.Peer(arguments.GetValue(peer)!), owner.Read(arguments), owner.DatabaseOf(arguments),
            arguments.GetValue(partial), reason.Read(arguments), new Output(output, errors, arguments.GetValue(json)),
            stop));
        return command;
    }

    private static async Task<int> RunAsync(
        IPEndPoint address, BookOwner owner, string? database, bool acceptsGaps, string? reason, Output print,
        CancellationToken stop)
    {
        using var stored = new StoredBooks(owner);
        using var keys = owner.OpenKeys();
        var editions = new NewEditions(owner, stored, database) { Reason = reason };
        editions.RequireStopped();
        await using var journal = new StoredJournal(owner, keys, database);
        await using var peer = await LonePeer.StartAsync(copies: Path.Combine(owner.Folder, BookCopies.FolderName));
        var (recovery, isAnyHeld) = (new BookRecovery(peer, address, keys, journal), false);
        foreach (var organization in editions.Organizations.Read().Where(one => !one.IsSandbox))
        {
            var books = await recovery.CompareAsync(organization, stop);
            if (books.Count == 0) continue;
            isAnyHeld = true;
            if (!acceptsGaps && GapsOf(books).FirstOrDefault() is { } gap)
                throw new UserError($"The books of {organization.Label} are not changed. {gap} Try again, name "
                    + "another witness, or go on with --accept-gaps.");
            Recover(organization, books, editions, Path.Combine(owner.Folder, ListName), print);
        }
        return isAnyHeld ? 0 : throw new UserError($"{address} serves none of the books that this node now writes, "
            + "so nothing was changed. If they are not recovered already, name a witness of this node.");
    }

    private static void Recover(
        Organization of, List<RecoveredBook> books, NewEditions editions, string list, Output print)
    {
        var hasMore = books.Exists(book => book.HasMore);
        var lost = books.SelectMany(book => book.Lost()).ToList();
        var hasFullBooks = AllBooks.Kinds.All(kind => kind.IsPublic || books.Exists(book => book.Kind == kind));
        print.Say(Printable.Text(of.Label));
        if (hasMore) Tell(books, lost, hasFullBooks, print);
        else print.Say("  The peer holds nothing that the journal lacks. Nothing was changed.");
        // Once the books are closed, no second run can find these entries.
        if (hasMore) Keep(list, of, books, lost, hasFullBooks);
        var closed = hasMore ? editions.Begin(of, HeldBlocks) : [];
        foreach (var book in closed)
            print.Say($"  The public book {book.Name} is closed at {book.ClosedAt} blocks: {book.Key} is now "
                + $"{book.NewKey}.");
        if (hasMore) print.Say($"  This list is also in {list}. Start the node, which writes the new books.");
        if (print.IsJson)
            print.Json(new { organization = of.Id.Value, hasFullBooks, gaps = GapsOf(books), lost, closed });

        ulong? HeldBlocks(BookKind kind) => books.Find(book => book.Kind == kind)?.Copy.ContiguousLengthBlocks;
    }

    private static void Keep(
        string path, Organization of, List<RecoveredBook> books, List<LostEntry> lost, bool hasFullBooks)
    {
        using var file = PrivateFile.Create(path, FileMode.Append);
        using var text = new StreamWriter(file) { AutoFlush = true };
        text.WriteLine(Printable.Text(of.Label));
        Tell(books, lost, hasFullBooks, new Output(text, text, json: false));
        file.Flush(flushToDisk: true);
    }

    private static void Tell(List<RecoveredBook> books, List<LostEntry> lost, bool hasFullBooks, Output print)
    {
        foreach (var book in books.Where(book => book.HasMore))
            print.Say($"  Copied and verified {book.Copy.ContiguousLengthBlocks} blocks of the {Title(book)}; the "
                + $"journal gives {book.JournalBlocks}.");
        foreach (var gap in GapsOf(books)) print.Say($"  {gap}");
        if (lost.Count > 0) print.Say("  The journal lacks these entries. Admins must enter them again:");
        foreach (var entry in lost) print.Say($"    {Printable.Text($"{entry}")}");
        print.Say(hasFullBooks
            ? "  What happened after the peer's last copy is not listed. Compare receipts and statements."
            : "  The peer lacks full books, so their loans, payments and capital cannot be listed. Find them in "
                + "receipts and statements. A witness gets full books with growr run --share-full-books.");
    }

    private static IEnumerable<string> GapsOf(List<RecoveredBook> books) =>
        from book in books
        where book.Copy.ContiguousLengthBlocks < book.Copy.Head.LengthBlocks
        select $"Only {book.Copy.ContiguousLengthBlocks} of {book.Copy.Head.LengthBlocks} signed blocks of the "
            + $"{Title(book)} have arrived.";

    private static string Title(RecoveredBook book) =>
        $"{(book.Kind.IsPublic ? "public" : "full")} book {book.Kind.Name}";
}
