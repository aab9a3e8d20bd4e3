using Growr.Actors.Feeds;
using Growr.Features.Operating;
using Growr.Hypercore.Crypto;
using Growr.Node.Clustering;
using Growr.Node.Databases;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Growr.Features.Backups.Archives;

/// <summary>Writes the checked archive of a node, running or not, with either store.</summary>
/// <param name="features">Declare its tables and events.</param>
/// <param name="node">Where its data is.</param>
/// <param name="scratch">A folder that is made and removed here. It gets no readable personal data.</param>
/// <param name="clock">Dates the archive.</param>
/// <param name="progress">Hears of long steps.</param>
internal sealed class NodeArchive(
    NodeFeatures features, NodePlace node, string scratch, TimeProvider clock, Progress progress)
{
    // The archive holds rows, and a restore makes the tables from the migrations, so one writer serves both stores. The
    // check reads each part once, as a stream. Only the writer replays the books, because it can drop loans from memory
    // and read them again from the journal; its signature vouches for the result. Each backup derives the lists of
    // erasures and moved credit records from the data, so they include those of earlier releases.

    /// <summary>The room on the disk of the scratch folder.</summary>
    public DiskRoom Room { get; init; } = DiskRoom.In(Path.GetDirectoryName(scratch)!, node.Folder);

    /// <summary>The organization whose copy is written; null for the whole node.</summary>
    public TenantId? Organization { get; init; }

    /// <summary>Writes a full archive.</summary>
    /// <param name="create">Gives an empty stream, which is disposed here. It is called once for each try.</param>
    /// <returns>A damaged node is saved too, and the note says what is wrong.</returns>
    /// <exception cref="UserError">There is no node, or its database cannot be used.</exception>
    /// <exception cref="IOException">A file cannot be read or written, or there is no room.</exception>
    public WrittenArchive Write(Func<Stream> create)
    {
        var replayBytes = BookReplay.BytesFor(node);
        if (!Room.Has(replayBytes)) return WithoutReplay();
        try { return WriteSteady(create, replaysBooks: true); }
        catch (NoRoomException) { return WithoutReplay(); }

        WrittenArchive WithoutReplay()
        {
            var written = WriteSteady(create, replaysBooks: false);
            progress.Warn("The backup is whole, but there was no room to compare its events with the signed books. "
                + $"Free {replayBytes / 1_000_000} MB more on the disk of {Path.GetDirectoryName(scratch)}.");
            return written;
        }
    }

    /// <summary>Writes an archive without the history that a full one contains.</summary>
    /// <returns>Null if a full archive is needed: after a deletion, a new key or an upgrade, or for damage.</returns>
    public WrittenArchive? WriteAfter(ArchiveIndex full, Func<Stream> create) =>
        Organization is null && Try(create, full, replaysBooks: false) is { Note.IsDamaged: false } written
            ? written
            : null;

    /// <exception cref="UserError">There is no node, or its events are somewhere else.</exception>
    public static KeyStore SecretOf(NodePlace node)
    {
        NodeFolder.RequireWhole(node.Folder);
        if (!Has(KeyStore.FileName, NodeFolder.ClusterMark)
            || !Has(NodeFolder.CoresName, NodeFolder.JournalName, NodeFolder.DatabaseMark))
            throw new UserError($"{node.Folder} is not the data folder of a node. Name the folder with --data, such as "
                + "--data growr-data.");
        NodeFolder.RequireOneJournal(node.Folder, node.Database);
        ServerMark.Recall(node.Folder, node.Database, node.KeysDatabase);
        return KeyStore.OpenFile(NodeFolder.KeyFileOf(node.Folder, node.KeyFile));

        bool Has(params string[] anyOf) => anyOf.Select(node.In).Any(Path.Exists);
    }

    // A rotation or a deletion at the same moment looks like damage, but only once.
    private WrittenArchive WriteSteady(Func<Stream> create, bool replaysBooks)
    {
        IReadOnlyList<string> before = [];
        for (var tries = 1; ; tries++)
        {
            var made = Try(create, full: null, replaysBooks)!;
            if (!made.Note.IsDamaged || made.Note.Damage.Intersect(before).Any() || tries == TriesMax) return made;
            before = made.Note.Damage;
        }
    }

    private WrittenArchive? Try(Func<Stream> create, ArchiveIndex? full, bool replaysBooks)
    {
        using var secret = SecretOf(node);
        try
        {
            PrivateFile.RemoveFolder(scratch);
            Room.Require(bytes: 0);
            PrivateFolder.Create(scratch);
            var identity = secret.Writer("identity").KeyPair;
            if (Organization is not { } tenant) return WriteOnce(identity, create, full, replaysBooks);
            return new CopyWriter(features, node, tenant, scratch, Room, progress)
                .Write(NoteOf(identity, full: null), create, replaysBooks);
        }
        catch (SqliteException fault) when (full is not null && SqliteDatabase.IsDamage(fault)) { return null; }
        catch (SqliteException fault) { throw new IOException(fault.Message, fault); }
        catch (NpgsqlException fault) { throw DatabaseClaim.Unusable(fault); }
        catch (StorageException fault) when (fault.InnerException is NpgsqlException cause)
        {
            throw DatabaseClaim.Unusable(cause);
        }
        finally { PrivateFile.RemoveFolder(scratch); }
    }

    private WrittenArchive? WriteOnce(KeyPair identity, Func<Stream> create, ArchiveIndex? full, bool replaysBooks)
    {
        // The parts of a node are read one after the other, so they could have half of an arriving organization.
        var arrivals = IncomingJob.RequireIdle(node);
        var findings = new Findings();
        var books = BookHeads.Read(node, scratch, findings);
        using var snapshot = new NodeSnapshot(node, findings);
        var note = snapshot.Take(NoteOf(identity, full) with { OldestRelease = books.OldestRelease });
        var keys = NodeKeys.Collect(
            node, node.Database is null ? null : SharedTables.KeysOf(node.Database, node.KeysDatabase), note);
        note = note with { DataKeys = DataKeysFor(snapshot, keys) };
        var madeWith = string.Join(' ', note.DataKeys.Order(StringComparer.Ordinal).Prepend(note.Growr));
        if (full is not null && (full.MadeWith != madeWith || !snapshot.HasOnlyGrownSince(full))) return null;

        using var opened = new KeyCheck(keys, note, findings);
        using var replay = new BookReplay(features.Messages, node, keys, Path.Combine(scratch, "replay"), findings);
        var check = new ContentCheck(features.Messages, opened, findings, replaysBooks ? replay : null);
        if (full is not null) check.Recall(snapshot, full);

        using var fingerprint = new ContentFingerprint();
        var parts = check.Over(books.Parts.Concat(snapshot.Parts(features, progress, full)));
        parts = progress.Over(Room.Over(fingerprint.Over(parts)), "Writing the backup");
        using var archive = create();
        var hash = BackupFile.Write(archive, note, parts, Damage, identity, scratch);
        (archive as FileStream)?.Flush(flushToDisk: true);
        if (IncomingJob.RequireIdle(node) != arrivals) throw IncomingJob.Busy;

        var index = snapshot.Index();
        var content = fingerprint.Finish(index, keys);
        keys.Erasures = opened.Erased;
        keys.Put(RepeatedMoves.ListName, opened.Moved);
        // The caller writes the keys, in Base64.
        Room.Require(keys.Files.Sum(file => file.Key.Length + file.Value.Length * 3L / 2));
        return new(note with { Damage = Damage() }, keys, index with { Hash = hash, MadeWith = madeWith }, content);

        IReadOnlyList<string> Damage() => [.. findings.Sentences.Except(keys.AcceptedDamage)];
    }

    // Another member may be taking in an organization. If that fails, later keys must still open this archive.
    private static IReadOnlyList<string> DataKeysFor(NodeSnapshot snapshot, NodeKeys keys)
    {
        if (UnfinishedArrival.In(keys) is not { } arrival
            || snapshot.Organizations().Any(listed => listed.Id == arrival.Tenant))
            return keys.DataKeys;
        return [.. keys.DataKeys.Where(key => !key.StartsWith($"{arrival.Tenant.Value}/", StringComparison.Ordinal))];
    }

    private BackupNote NoteOf(KeyPair identity, ArchiveIndex? full) => new()
    {
        Format = full is null ? BackupNote.WholeFormat : BackupNote.FilteredFormat,
        Filter = full is null ? null : new Dictionary<string, string> { [BackupNote.AfterFilter] = full.Hash },
        Growr = features.Build,
        At = clock.GetUtcNow(),
        Node = identity.PublicKey.ToHex(),
    };

    private const int TriesMax = 4;
}

/// <summary>What an archive contains, with its keys and its <see cref="ContentFingerprint"/>.</summary>
internal sealed record WrittenArchive(BackupNote Note, NodeKeys Keys, ArchiveIndex Index, string Fingerprint);
