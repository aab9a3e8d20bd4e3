using Growr.Actors.Tenancy;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// What the command does so that an organization goes back: it takes the organization's copy out of a backup, checks
/// it, and leaves it for the node. So the node gets neither the recovery key nor other organizations' old data.
/// </summary>
internal sealed class GoingBackRequest(
    NodeFeatures features, NodePlace node, TenantId tenant, Progress progress, bool acceptsDamage)
{
    private string Scratch => node.In(UnfinishedArrival.ScratchName);

    /// <param name="backup">Of the whole node, or a copy of the organization.</param>
    /// <param name="keys">Open it.</param>
    /// <returns>What is in the copy.</returns>
    /// <exception cref="UserError">Nothing was handed over.</exception>
    public BackupNote Hand(BackupSource backup, NodeKeys keys)
    {
        var folder = new GoingBackFolder(node, tenant);
        BackupNote handed = null!;
        try
        {
            var present = FindPresent();
            if (Directory.Exists(folder.Waiting))
                throw new UserError("Another backup of it waits for the node. Repeat this in a minute.");
            HandedCopy.Give(node, folder.Waiting, Scratch, acceptsDamage, file =>
            {
                var (own, at) = WriteCopy(backup, keys, file);
                handed = Check(BackupSource.File(file) with { Name = backup.Name }, own, present) with { At = at };
                return (handed, own);
            });
            return handed;
        }
        catch (Exception fault) when (NodeRestore.Explained(fault) is { } explained) { throw explained; }
    }

    private Organization FindPresent()
    {
        var ofNode = OrganizationRestore.NoteOf(node, clock: null);
        using var host = new NodeSnapshot(node, new());
        host.Take(ofNode);
        return host.Organizations().FirstOrDefault(one => one.Id == tenant) switch
        {
            null => throw new UserError($"This node has no organization with the ID {Printable.Text(tenant.Value)}. "
                + "The address of its page ends with the ID. To take in a new one, use --add."),
            { IsFund: true } => throw new UserError("A fund can be restored only with its whole node."),
            { Move: not null } => throw new UserError("It has moved. Resume it first, or replace it with --add."),
            { GoingBack: { Holds: true, Stage: not GoingBackStage.Storing } } =>
                throw new UserError(GoingBack.Busy.Message),
            var found => found,
        };
    }

    /// <returns>The keys of the copy, and the moment of its data.</returns>
    private (NodeKeys Keys, DateTimeOffset At) WriteCopy(BackupSource backup, NodeKeys keys, string file)
    {
        var note = ArchiveCheck.Open(backup, keys, progress, acceptsDamage: true);
        if (note.Organization is not null)
        {
            using var source = backup.Open();
            using var archive = PrivateFile.Create(file);
            source.CopyTo(archive);
            archive.Flush(flushToDisk: true);
            return (keys, note.At);
        }
        // LIMIT: the whole node is unpacked, so this takes the time and room of a drill.
        var spare = new NodePlace(Path.Combine(Scratch, "node"));
        // A neighbour's damage must not matter. The check of the copy finds the organization's own.
        NodeRestore.Run(features, backup, keys, spare, progress, acceptsDamage: true);
        if (new OrganizationFile(spare.Folder).Find(tenant) is null)
            throw new UserError($"{backup.Name} does not contain this organization. Name a later backup of its node.");
        var writer = new NodeArchive(features, spare, Path.Combine(Scratch, "copy"), TimeProvider.System, progress)
        {
            Organization = tenant,
        };
        var written = writer.Write(() => PrivateFile.Create(file, FileMode.Create));
        PrivateFile.RemoveFolder(spare.Folder);
        return (written.Keys, note.At);
    }

    private BackupNote Check(BackupSource archive, NodeKeys keys, Organization present)
    {
        var check = new ArchiveCheck(features, archive, keys, progress, acceptsDamage);
        var note = OrganizationRestore.OpenCopy(check, node, acceptsDamage);
        if (note.Organization != tenant)
            throw new UserError($"{archive.Name} is the copy of another organization. Name one of {present.Label}.");
        using var copy = StagedCopy.Load(features, check, note, Path.Combine(Scratch, "check"));
        var shared = node.Database is null ? null : SharedTables.KeysOf(node.Database, node.KeysDatabase);
        var hostKeys = NodeKeys.Collect(node, shared, note, only: MembershipRules.Node);
        using var secret = hostKeys.OpenSecret();
        var ring = new KeyRing(secret, hostKeys);
        var identity = OrganizationSeeds.IdentityOf(tenant);
        // A damaged key cannot be compared, and the copy is there to replace it.
        if (KeyRing.Opens(() => !copy.SharesKey(secret, identity)))
            throw new UserError($"{archive.Name} has another organization with this ID. Name a backup of this node.");
        if (ring.RenewalsOf(tenant).Any(name => KeyRing.Opens(() => !copy.SharesKey(secret, name))))
            throw new UserError($"{present.Label} has got new keys since {archive.Name} was made. Name a later one.");
        if (!copy.HasCanonicalProofs)
            throw new UserError($"{archive.Name} has proofs of release 1.0. Name a later backup.");
        return note with { OrganizationName = present.Label };
    }
}
