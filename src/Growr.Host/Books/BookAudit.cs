using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Hypercore.Bee;
using Growr.Hypercore.Log;

namespace Growr.Host.Books;

/// <summary>What the stored bytes of one book came to.</summary>
/// <param name="Book">Which one.</param>
/// <param name="Core">Blocks, tree and signature; null when the core cannot be opened at all.</param>
/// <param name="Entries">Entries of its newest version; null when it is no book or cannot be read as one.</param>
/// <param name="Findings">Everything that is wrong.</param>
/// <param name="FindingsTotal">How much is wrong in all.</param>
/// <param name="Quarantine">Why it is in quarantine, if it is.</param>
internal sealed record BookAudit(
    StoredBook Book, CoreInspectionReport? Core, ulong? Entries, IReadOnlyList<BookFinding> Findings, ulong FindingsTotal, string? Quarantine)
{
    /// <summary>Null without a cluster.</summary>
    public ClusterLengths? Cluster { get; init; }

    public bool IsIntact => FindingsTotal == 0 && Quarantine is null;

    /// <exception cref="IOException">The disk refuses.</exception>
    public static BookAudit Run(StoredBooks books, StoredBook book, Action<ulong> progress)
    {
        var quarantine = books.Quarantine.Contains(book.Key) ? books.Quarantine.Found(book.Key) : null;
        try
        {
            var core = books.Cores.Open(book.Key);
            var report = CoreInspection.Run(core, progress);
            var findings = report.Findings.Select(BookFinding.Of).ToList();
            var entries = ReadBee(core, book, report, findings);
            if (BookFinding.OfStandstill(core, isOwn: book.Kind is not null) is { } standstill) findings.Add(standstill);
            var cluster = books.LengthsOf(book);
            if (cluster?.Finding() is { } old) findings.Add(old);
            var total = report.FindingsTotal + (ulong)(findings.Count - report.Findings.Count);
            return new BookAudit(book, report, entries, findings, total, quarantine) { Cluster = cluster };
        }
        catch (CoreDamagedException cause)
        {
            return new BookAudit(book, null, null, [new BookFinding("headUnreadable", null, null, OneLine(cause))], 1, quarantine);
        }
    }

    /// <summary>Walks the whole tree of a book. A core without a name may be no book; one of ours has to be.</summary>
    private static ulong? ReadBee(ICoreReader core, StoredBook book, CoreInspectionReport report, List<BookFinding> findings)
    {
        if (report.Head.LengthBlocks == 0) return book.Kind is null ? null : 0;
        // Cores with gaps are read as books where they are complete.
        if (report.HeldBlocks < report.Head.LengthBlocks && book.Kind is null) return null;
        var isBook = false;
        try
        {
            var tree = BeeTree.At(BookReader.Plain(core, book.Encryption), report.Head.LengthBlocks);
            tree.ReadHeader();
            isBook = true;
            var entries = 0UL;
            foreach (var _ in tree.Range()) entries++;
            return entries;
        }
        catch (Exception cause) when (cause is BeeCorruptException or BeeBlockMissingException or CoreDamagedException)
        {
            var block = cause is BeeCorruptException corrupt ? corrupt.BlockIndex : (cause as BeeBlockMissingException)?.BlockIndex;
            if (isBook || book.Kind is not null)
                findings.Add(new BookFinding("bookUnreadable", block, null,
                    $"it cannot be read as a book: {OneLine(cause)}"));
            return null;
        }
    }

    private static string OneLine(Exception cause) =>
        (cause is CorruptCoreException corrupt ? corrupt.Found : cause.Message).ReplaceLineEndings(" ");
}

/// <summary>One thing that is wrong, for people and programs.</summary>
/// <param name="Fault">What, in one word.</param>
/// <param name="Block">The block at fault, if it is about one.</param>
/// <param name="Node">The tree node at fault, if it is about one.</param>
/// <param name="Text">The same in words.</param>
/// <param name="Conflict">Where two signed logs part, if it is about that.</param>
internal sealed record BookFinding(string Fault, ulong? Block, ulong? Node, string Text, BookConflict? Conflict = null)
{
    public const string InConflict = "inConflict";
    public const string OlderThanSigned = "olderThanSigned";

    /// <summary>What stands against a core whose bytes are sound, if anything does.</summary>
    public static BookFinding? OfStandstill(ICoreReader core, bool isOwn)
    {
        if (CoreStandstill.Of(core, isOwn) is not { } why) return null;
        if (core.Conflict is not { } conflict) return new BookFinding(OlderThanSigned, null, null, why);
        var logs = new BookConflict(conflict.Fork, conflict.LengthBlocks, conflict.Held.TreeHash.ToHex(), conflict.Shown.TreeHash.ToHex());
        return new BookFinding(InConflict, null, null,
            $"{conflict}: the stored one has tree hash {logs.HeldTreeHash}, the other {logs.ShownTreeHash}.", logs);
    }

    public static BookFinding Of(AuditFinding finding) => new(
        char.ToLowerInvariant(finding.Fault.ToString()[0]) + finding.Fault.ToString()[1..], finding.BlockIndex, finding.NodeIndex, finding.ToString());
}

/// <summary>Two logs of one core that its key signed.</summary>
/// <param name="Fork">Fork both are on.</param>
/// <param name="Length">Length in blocks at which they differ.</param>
/// <param name="HeldTreeHash">Tree hash, at that length, of the log that is stored here.</param>
/// <param name="ShownTreeHash">That of the one a peer showed.</param>
internal sealed record BookConflict(ulong Fork, ulong Length, string HeldTreeHash, string ShownTreeHash);
