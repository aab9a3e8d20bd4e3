using System.Security.Cryptography;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Node.Custody;

namespace Growr.Features.Backups.Archives;

/// <summary>One try to keep the state of a stopped organization, and to replace it with a backup's.</summary>
internal sealed class GoingBackLoad(
    GrowrNode node, Organization organization, GoingBackFolder folder, Progress progress, CancellationToken stop)
{
    private readonly GoingBack _back = organization.GoingBack!;

    private string Asked => folder.AskedAs(_back.Id);

    /// <exception cref="UserError">Another try would fail too.</exception>
    public void Run()
    {
        try
        {
            PrivateFolder.Create(folder.Scratch);
            var handed = HandedCopy.In(Asked) ?? throw new UserError($"{Asked} is incomplete.");
            var keys = HandedCopy.KeysIn(Asked, node.Keys);
            CompleteRing(keys);
            Load(handed, keys, Keep());
        }
        finally { PrivateFile.RemoveFolder(folder.Scratch); }
    }

    // The backup needs the data keys that were replaced since, and the present state those that are damaged.
    private void CompleteRing(NodeKeys keys)
    {
        using var secret = keys.OpenSecret();
        try { node.PersonKeys.Ring.Complete(new KeyRing(secret, keys), organization.Id); }
        catch (CryptographicException other)
        {
            throw new UserError($"The backup does not fit the organization's keys. {other.Message}");
        }
    }

    private string Keep()
    {
        // Once the replacing has begun, the node no longer has the state from before.
        if (_back.KeptIn is { } name && Path.Combine(folder.Root, Path.GetFileName(name)) is var earlier
            && Directory.Exists(earlier))
            return earlier;
        var kept = folder.KeptBefore(_back.Id);
        if (Directory.Exists(kept)) return kept;
        var writer = new NodeArchive(node.Features, folder.Node, In("writing"), node.Settings.Clock, progress)
        {
            Organization = organization.Id,
        };
        HandedCopy.Give(folder.Node, kept, In("draft"), acceptsDamage: false, file =>
        {
            var written = writer.Write(() => PrivateFile.Create(file, FileMode.Create));
            return (written.Note, written.Keys);
        });
        return kept;
    }

    private void Load(HandedCopy handed, NodeKeys keys, string kept)
    {
        var nodeKey = node.PersonKeys.Ring.NewestOf(MembershipRules.Node);
        using var present = new PresentState(node, organization, kept, In("present"));
        var check = new ArchiveCheck(
            node.Features, HandedCopy.ArchiveIn(Asked), present.Update(keys), progress, handed.AcceptsDamage);
        var note = OrganizationRestore.OpenCopy(check, folder.Node, handed.AcceptsDamage);
        using var copy = StagedCopy.Load(node.Features, check, note, In("backup"));
        copy.Present = present;
        var ofNode = OrganizationRestore.NoteOf(folder.Node, node.Settings.Clock);
        try { CopyClashes.RequireArrival(node.Features, copy, folder.Node, ofNode); }
        // Clashes name people, who must not get into the log.
        catch (UserError)
        {
            throw new UserError("The backup has a contact, wallet, project key or Nostr name that somebody else has "
                + "now. Use a later backup.");
        }
        var place = node.Settings.Member is { } member ? $"{member.Name}:{kept}" : kept;
        new LiveLoad(node, copy, nodeKey, stop)
            .Replace(new(_back.Id, place, Edition: Ids.NewRandom()) { Command = new(Ids.NewRandom()) });
    }

    private string In(string name) => Path.Combine(folder.Scratch, name);
}
