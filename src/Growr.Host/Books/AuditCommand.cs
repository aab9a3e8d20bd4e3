using System.CommandLine;
using System.Data.Common;
using System.Diagnostics;
using System.Globalization;
using System.Runtime.Serialization;
using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary><c>growr book audit</c>: reads everything a stopped node has stored of its books and says what is damaged.</summary>
internal static class AuditCommand
{
    public static Command Build(TextWriter output, TextWriter errors)
    {
        var book = new Argument<string?>("BOOK") { Description = "Name of a book, such as loans, or its key; by "
            + "default all books, and only then the events and the money.", Arity = ArgumentArity.ZeroOrOne };
        var data = DataOption.Of("Data folder of a stopped node.");
        var json = new Option<bool>("--json") { Description = "Print one JSON object, for programs." };
        var audit = new Command("audit", "Check every stored block, tree node and signature of this node's books, "
            + "and compare loans, payments and funding accounts.") { book, data, json };
        var owner = new OwnerOptions(audit, data);
        audit.SetAction((arguments, stop) => Task.FromResult(Run(
            arguments.GetValue(book), owner.Read(arguments), owner.DatabaseOf(arguments),
            new Output(output, errors, arguments.GetValue(json)), stop)));
        return audit;
    }

    private static int Run(string? nameOrKey, BookOwner owner, string? database, Output print, CancellationToken stop)
    {
        var folder = owner.Folder;
        using var books = new StoredBooks(owner);
        var audits = books.Find(nameOrKey).Select(book => BookAudit.Run(books, book,
            Progress<ulong>("block", blocks => $"{book.Title}: {blocks} blocks checked", print, stop))).ToList();
        var damaged = audits.Count(audit => !audit.IsIntact);
        using var journal = nameOrKey is null ? JournalOf(folder, database) : null;
        var (incomplete, money) = journal is null ? ([], null) : CheckEvents(journal, books, print, stop);
        var (newest, written) = journal is null ? (0, 0) : (journal.NewestOffset(), WrittenTo(books, audits));
        var intact = damaged + incomplete.Count == 0 && newest >= written;
        if (print.IsJson)
            print.Json(new
            {
                data = folder, intact, books = audits.Select(Json), incomplete,
                money = money?.Select(one => one.Json()),
            });
        else Print(audits, print);
        money?.ForEach(one => one.Print(print));
        if (nameOrKey is null && money is null)
            print.Say("The events were not checked, and the money was not compared. Name their database with "
                + "--database.");
        if (incomplete is [var first, ..])
            throw new UserError($"The journal lacks events of {first}. Keep a copy of the data, and restore the newest "
                + "backup that has them. With --json all such records are listed.");
        if (audits.Exists(audit => audit.Cluster?.Finding() is not null))
            throw new UserError($"The database is older than the books in {folder}. Keep the folder, stop all members "
                + "and restore the newest backup. If there is no newer one, run growr book accept-loss.");
        if (money?.Find(one => !one.Agrees) is { } differing)
            throw new UserError($"The loans, payments and funding accounts of {differing.Organization.Label} do not "
                + "agree. Do not enter this money again, because a part of it is booked. Keep a copy of the data, and "
                + "restore a backup from before the difference.");
        if (newest < written)
            throw new UserError($"The journal ends with event {newest}, but the books with {written}, so the node will "
                + "not start. Keep a copy of the data, and restore the newest backup.");
        if (intact) return 0;
        throw new UserError(
            $"{damaged} of {audits.Count} books in {folder} {(damaged == 1 ? "is" : "are")} not intact. Keep a copy of "
                + "the folder. growr book rebuild KEY empties a damaged book of this node, and the next start writes "
                + "it again from the journal. For a book in conflict, restore the newest copy of the folder.");
    }

    /// <summary>The newest event in the books that a start opens. A cluster's books are compared one by one.</summary>
    private static long WrittenTo(StoredBooks books, List<BookAudit> audits) => audits
        .Where(audit => audit is { IsIntact: true, Cluster: null, Book.Kind.CoreName: null })
        .Select(audit => BookWriter.OffsetOf(books.Cores.Open(audit.Book.Key))).DefaultIfEmpty().Max();

    /// <summary>Null for events in PostgreSQL, if the database is not named.</summary>
    private static Database? JournalOf(string folder, string? database)
    {
        var file = Path.Combine(folder, NodeFolder.JournalName);
        return File.Exists(file) ? new SqliteDatabase(file, DatabaseOptions.Unpooled)
            : database is null ? null
            : new PostgresDatabase(database, PostgresDatabase.Unlimited);
    }

    /// <summary>A start does not read old events, so it cannot miss one.</summary>
    private static (List<string> Incomplete, List<MoneyReport>? Money) CheckEvents(
        Database journal, StoredBooks books, Output print, CancellationToken stop)
    {
        try { return (journal.Incomplete(), [.. books.Organizations.Select(Compare)]); }
        catch (Exception fault) when (fault is DbException or SerializationException)
        {
            throw new UserError($"The events cannot be read: {fault.Message}");
        }

        MoneyReport Compare(Organization one) => new(one, MoneyAudit.Run(journal, Composition.Features.Messages, one.Id,
            Progress<int>("loan", loans => $"{one.Label}: {loans} loans compared", print, stop)));
    }

    private static Action<T> Progress<T>(string unit, Func<T, string> line, Output print, CancellationToken stop)
    {
        var since = Stopwatch.GetTimestamp();
        return count =>
        {
            if (stop.IsCancellationRequested)
                throw new UserError($"stopped before every {unit} was read, so the check is not complete.",
                    UserError.Stopped);
            if (Stopwatch.GetElapsedTime(since) < ProgressStep) return;
            since = Stopwatch.GetTimestamp();
            print.Progress(line(count));
        };
    }

    private static void Print(List<BookAudit> audits, Output print)
    {
        foreach (var owned in audits.GroupBy(audit => audit.Book.Organization))
            print.Table(owned.Key is null ? "Other cores" : $"Books of {owned.Key}", ["book", ">blocks", ">cleared", ">bytes", ">entries", "state"], owned.Select(audit => (string[])
            [
                audit.Book.Title, Count(audit.Core?.Head.LengthBlocks), Count(audit.Core?.Head.LengthBlocks - audit.Core?.HeldBlocks),
                Count(audit.Core?.HeldBytes), Count(audit.Entries), State(audit),
            ]));
        foreach (var owned in audits.Where(audit => audit.Cluster is not null)
            .GroupBy(audit => audit.Book.Organization))
            print.Table($"{owned.Key} in the cluster",
                ["book", ">blocks here", ">in PostgreSQL", ">event here", ">in journal"],
                owned.Select(audit => (string[])
                [
                    audit.Book.Title, Count(audit.Core!.Head.LengthBlocks), Count(audit.Cluster!.DatabaseLength),
                    Count(audit.Cluster.LocalEvent), Count(audit.Cluster.JournalEvent),
                ]));
        foreach (var audit in audits.Where(audit => !audit.IsIntact))
        {
            print.Say(audit.Book.Kind is null ? $"{audit.Book.Key}:" : $"{audit.Book.Title}, {audit.Book.Key}:");
            if (audit.Quarantine is { } found) print.Say($"  in quarantine: {found}");
            foreach (var finding in audit.Findings) print.Say($"  {finding.Text}");
            if (audit.FindingsTotal > (ulong)audit.Findings.Count) print.Say($"  and {audit.FindingsTotal - (ulong)audit.Findings.Count} more");
        }
    }

    private static string State(BookAudit audit) => audit switch
    {
        { IsIntact: true } => "intact",
        { FindingsTotal: 0 } => "in quarantine",
        _ when audit.Findings.Any(finding => finding.Fault == BookFinding.InConflict) => "in conflict",
        _ when audit.Findings.All(finding => finding.Fault == BookFinding.OlderThanSigned) => "too old",
        _ when audit.Cluster?.Finding() is not null => "ahead",
        { Core.IsSigned: false } => "not signed",
        _ => "damaged",
    };

    private static string Count(ulong? count) => count?.ToString(CultureInfo.InvariantCulture) ?? "-";

    private static object Json(BookAudit audit) => new
    {
        organization = audit.Book.Organization, name = audit.Book.Kind?.Name, @public = audit.Book.Kind?.IsPublic,
        key = audit.Book.Key.ToId(), keyHex = audit.Book.Key.ToHex(), intact = audit.IsIntact,
        length = audit.Core?.Head.LengthBlocks, fork = audit.Core?.Head.Fork, sizeBytes = audit.Core?.Head.SizeBytes,
        treeHash = audit.Core?.Head.TreeHash.ToHex(), signed = audit.Core?.IsSigned,
        held = audit.Core?.HeldBlocks, heldBytes = audit.Core?.HeldBytes, cleared = audit.Core?.Head.LengthBlocks - audit.Core?.HeldBlocks,
        entries = audit.Entries, findings = audit.Findings, findingsTotal = audit.FindingsTotal, quarantine = audit.Quarantine,
        cluster = audit.Cluster,
    };

    private static readonly TimeSpan ProgressStep = TimeSpan.FromSeconds(1);
}
