using Growr.Features.Accounts;
using Growr.Features.Operating;
using Growr.Node.Hosting;

namespace Growr.Features.Backups.Archives;

/// <summary>Checks an archive against its keys while it is read, and finds what a restored node must repeat.</summary>
internal sealed class ArchiveCheck(
    NodeFeatures features, BackupSource backup, NodeKeys keys, Progress progress, bool acceptsDamage)
{
    public BackupSource Backup => backup;

    public NodeKeys Keys => keys;

    public Progress Progress => progress;

    public Findings Findings { get; } = new();

    /// <summary>The keys with the lists for the restored node. They are complete after the last part.</summary>
    public NodeKeys Restored => field ??= new(keys.At, keys.Node, new(keys.Files));

    /// <summary>Reads all of an archive once, for its signature and its note.</summary>
    public static BackupNote Open(BackupSource backup, NodeKeys? keys, Progress progress, bool acceptsDamage)
    {
        var note = BackupFile.Verify(backup, progress);
        if (note.OldestRelease > Releases.Format)
            throw new UserError($"{backup.Name} has data of a newer growr ({note.OldestRelease}). Use that one.");
        if (note.IsDamaged && !acceptsDamage) throw Damaged(backup, note);
        DifferentialArchive.RequireFull(backup, note, progress);
        // The keys of a copy are compared where their form is not trusted.
        if (note.Organization is null) keys?.RequireFor(note);
        return note;
    }

    /// <summary>Adds the history of the full archive, and leaves out what only a retired key could open.</summary>
    public IEnumerable<ArchivePart> Readable(IEnumerable<ArchivePart> parts, BackupNote note) =>
        new RetiredKeys(keys, note, progress).Over(DifferentialArchive.Joined(parts, backup.Full));

    /// <exception cref="UserError">After the last part, for damage that is not accepted.</exception>
    public IEnumerable<ArchivePart> Over(
        IEnumerable<ArchivePart> parts, BackupNote note, BookReplay? replay = null, CopyGuard? guard = null)
    {
        using var opened = new KeyCheck(keys, note, Findings);
        var content = new ContentCheck(features.Messages, opened, Findings, replay, guard);
        foreach (var part in content.Over(parts)) yield return part;
        note = note with { Damage = [.. note.Damage.Union(Findings.Sentences.Except(keys.AcceptedDamage))] };
        if (note.IsDamaged && !acceptsDamage) throw Damaged(backup, note);
        if (note.IsDamaged) progress.Warn($"This damage is accepted. {note.DamageText}");
        if (opened.Lost is [_, ..] lost)
            progress.Warn($"These keys do not open the credit records of {lost.Count} of the borrowers, such as "
                + $"{lost[0].Person}. A restored node erases those records, and keeps their loans without a name.");
        Restored.AcceptedDamage = [.. keys.AcceptedDamage.Union(note.Damage.Where(Findings.OutlastsRestore))];
        // An account is erased for good, so later keys must list it even if this backup is older than the person.
        Restored.Erasures = [.. keys.Erasures.GroupBy(one => one.Person)
            .Where(own => own.Any(one => one.Part == ErasedPart.Account)).SelectMany(own => own)];
        Restored.Put(RepeatedErasures.ListName, opened.ToRepeat);
        Restored.Put(RepeatedMoves.ListName, opened.ToMove);
    }

    private static UserError Damaged(BackupSource backup, BackupNote note) => new(
        $"{backup.Name} is the backup of a damaged node. {note.DamageText} Use an older backup, or restore what this "
        + "one has with --accept-damage.");
}
