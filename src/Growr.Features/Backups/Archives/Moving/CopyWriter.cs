using System.Security.Cryptography;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Operating;
using Growr.Node.Clustering;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// One try to write a copy: the archive of one organization, with which it can go on at any node. Events and documents
/// are streamed as they are. Rows pass through a scratch database, where features remove what must stay behind. The
/// check uses only the copy's own keys, so it also shows that the copy needs nothing of its host.
/// </summary>
internal sealed class CopyWriter(
    NodeFeatures features, NodePlace node, TenantId tenant, string scratch, DiskRoom room, Progress progress)
{
    private readonly Findings _findings = new();

    /// <param name="ofNode">The note that a backup of the whole node would begin with.</param>
    /// <param name="create">Gives the stream for the archive.</param>
    /// <param name="replaysBooks">Whether the events are compared with the signed books.</param>
    /// <exception cref="UserError">The organization is not here, cannot move, or its keys are damaged.</exception>
    public WrittenArchive Write(BackupNote ofNode, Func<Stream> create, bool replaysBooks)
    {
        try { return WriteChecked(ofNode, create, replaysBooks); }
        catch (Exception fault) when (fault is CryptographicException or InvalidDataException)
        {
            throw new UserError($"There is no new copy, because the organization's data is damaged. {fault.Message} "
                + "Try again. If that fails too, check the node with growr backup.");
        }
    }

    private WrittenArchive WriteChecked(BackupNote ofNode, Func<Stream> create, bool replaysBooks)
    {
        var heads = BookHeads.Read(node, scratch, _findings).Parts;
        using var snapshot = new NodeSnapshot(node, _findings, only: tenant);
        var taken = snapshot.Take(ofNode);
        var organization = FindOrganization(snapshot);
        snapshot.FindGaps();
        var shared = node.Database is null ? null : SharedTables.KeysOf(node.Database, node.KeysDatabase);
        var hostKeys = NodeKeys.Collect(node, shared, taken, only: tenant);
        using var secret = hostKeys.OpenSecret();
        using var staged = Stage(snapshot);
        var data = new MovingData(features, secret, new(secret, hostKeys), snapshot.Journal.Connection)
        {
            Organization = organization,
            Tables = staged.Connection,
            Host = snapshot.Accounts.Connection,
            SkipsDamage = true,
        };
        foreach (var step in features.All<LeavingStep>()) step.Run(data);
        Carrying.Run(data);

        var identity = secret.Writer(OrganizationSeeds.IdentityOf(tenant)).KeyPair;
        var note = ofNode with
        {
            Format = BackupNote.FilteredFormat,
            Filter = new Dictionary<string, string> { [BackupNote.OrganizationFilter] = tenant.Value },
            Node = identity.PublicKey.ToHex(),
            Events = taken.Events,
            OldestRelease = Releases.Format,
        };
        var rotations = data.Events(EntityKinds.Issuers).Count(stored => stored.Event is IssuerEvents.KeyRotated);
        var keys = CopyKeys.Extract(
            hostKeys, note, tenant, Math.Max(rotations, data.Custody.Ring.FirstIssuerKeyOf(tenant)) + 1);
        keys.Erasures =
            [.. keys.Erasures.Union(data.Erased.Select(person => new Erasure(tenant, person, ErasedPart.Account)))];
        note = note with { DataKeys = keys.DataKeys };

        using var opened = new KeyCheck(keys, note, _findings);
        using var replay = new BookReplay(features.Messages, node, keys, Path.Combine(scratch, "replay"), _findings);
        using var rows = new TableSnapshot(staged.Connection, _findings);
        var parts = Closed(data.Organization, secret, heads)
            .Concat(snapshot.Files().Where(file => file.Name == ProofForms.MarkName))
            .Concat(snapshot.OwnEvents())
            .Concat(rows.RowsOf(tenant, features.TravellingTables()))
            .Concat(snapshot.Documents.Parts(full: null));
        var guard = new CopyGuard(features, tenant);
        parts = new ContentCheck(features.Messages, opened, _findings, replaysBooks ? replay : null, guard)
            .Over(guard.Over(parts));
        using var archive = create();
        var hash = BackupFile.Write(
            archive, note, progress.Over(room.Over(parts), "Writing the copy"), Damage, identity, scratch);
        (archive as FileStream)?.Flush(flushToDisk: true);
        keys.Erasures = opened.Erased;
        keys.Put(RepeatedMoves.ListName, opened.Moved);
        return new(note with { Damage = Damage() }, keys, new([], []) { Hash = hash }, hash);

        IReadOnlyList<string> Damage() => [.. _findings.Sentences.Except(hostKeys.AcceptedDamage)];
    }

    private Organization FindOrganization(NodeSnapshot snapshot)
    {
        var all = snapshot.Organizations();
        return all.FirstOrDefault(organization => organization.Id == tenant) switch
        {
            null => throw new UserError($"This node has no organization with the ID {Printable.Text(tenant.Value)}."
                + string.Concat(all.Take(NamedMax).Select(other => $" {other.Label} has the ID {other.Id}."))),
            { IsFund: true } fund => throw new UserError($"{fund.Label} is a fund, whose investments belong to its "
                + "node. Back up the whole node instead."),
            var found => found,
        };
    }

    private TableLoader Stage(NodeSnapshot snapshot)
    {
        var staged = new TableLoader(new SqliteDatabase(Path.Combine(scratch, TenantTables.AccountsFile)));
        try
        {
            AccountsDb.MakeTables(features, staged.Connection);
            var parts = room.Over(snapshot.Accounts.RowsOf(tenant, features.TravellingTables()));
            foreach (var part in progress.Over(parts, "Reading the tables")) staged.Add(RowBatch.In(part)!);
            return staged;
        }
        catch
        {
            staged.Dispose();
            throw;
        }
    }

    /// <summary>The heads of its public books by their names, and its entry, in which those books are closed.</summary>
    private IEnumerable<ArchivePart> Closed(Organization organization, KeyStore secret, IEnumerable<ArchivePart> heads)
    {
        var signed = heads.Select(RowBatch.In).SelectMany(batch => batch?.Rows ?? []).ToDictionary(row => $"{row[0]}");
        var closed = (organization.ClosedBooks ?? []).ToList();
        var own = new List<(string, object?[])>();
        foreach (var kind in AllBooks.Kinds.Where(kind => kind.IsPublic))
        {
            var name = BookCores.NameOf(tenant, kind, organization.BookEdition);
            if (!signed.TryGetValue(secret.Writer(name).CoreKey.ToHex(), out var head)) continue;
            own.Add((tenant.Value, [name, .. head[1..]]));
            closed.Add(new(kind.Name, (long)head[1]!, organization.BookEdition));
        }
        var listed = from book in closed
                     let listing = secret.ListingOf(tenant, book)
                     select book with { Signer = new(listing.Signer.ToHex(), listing.Proof) };
        return RowBatch.Parts(RowBatch.Books, BookHeads.Columns, own)
            .Append(CopyContent.EntryOf(organization with { ClosedBooks = [.. listed] }));
    }

    private const int NamedMax = 10;
}
