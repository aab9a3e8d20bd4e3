using Growr.Actors.Common;
using Growr.Features.Backups.Archives;
using Growr.Host.Run;
using Growr.Host.Tests.Support;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>Moves an organization by a copy in memory. Its host may be running, and the next one must not be.</summary>
internal static class TestMove
{
    public static void Run(NodePlace from, TenantId tenant, NodePlace to, TimeProvider? clock = null) =>
        Copy(from, tenant, clock).ArriveAt(to);

    public static TestCopy Copy(
        NodePlace from, TenantId tenant, TimeProvider? clock = null, NodeFeatures? features = null)
    {
        using var scratch = new TestFolder();
        MemoryStream? archive = null;
        clock ??= TimeProvider.System;
        features ??= Composition.Features;
        var writer = new NodeArchive(features, from, Path.Combine(scratch.Path, "scratch"), clock, Progress.None)
        {
            Organization = tenant,
        };
        var written = writer.Write(() => archive = new MemoryStream());
        Assert.False(written.Note.IsDamaged, written.Note.DamageText);
        return new(archive!.ToArray(), written.Note, written.Keys, clock, features);
    }
}

internal sealed record TestCopy(
    byte[] Archive, BackupNote Note, NodeKeys Keys, TimeProvider Clock, NodeFeatures Features)
{
    public TenantId Tenant => Note.Organization!.Value;

    public BackupSource Source => new("the copy", () => new MemoryStream(Archive));

    /// <summary>Restores it into an empty place, or adds it to the node that is there.</summary>
    public void ArriveAt(NodePlace to, Progress? progress = null)
    {
        if (Directory.Exists(to.In(NodeFolder.CoresName)))
            OrganizationRestore.Add(Features, Source, Keys, to, progress ?? Progress.None, clock: Clock);
        else
            NodeRestore.Run(Features, Source, Keys, to, progress ?? Progress.None, clock: Clock);
    }

    public List<ArchivePart> Parts()
    {
        using var file = new BackupFile(Source);
        return [.. file.Parts()];
    }

    /// <summary>Other parts under a right signature, as anybody can make who has the copy's keys.</summary>
    public TestCopy With(IEnumerable<ArchivePart> parts)
    {
        using var scratch = new TestFolder();
        using var archive = new MemoryStream();
        using var secret = Keys.OpenSecret();
        _ = new KeyRing(secret, Keys);
        var signer = secret.Writer(OrganizationSeeds.IdentityOf(Tenant)).KeyPair;
        BackupFile.Write(archive, Note, parts, () => [], signer, scratch.Path);
        return this with { Archive = archive.ToArray() };
    }

    /// <summary>The same with another value in the first row of a table.</summary>
    public TestCopy With(string table, string column, object? value)
    {
        var parts = Parts();
        var place = parts.FindIndex(part => part.Table == table);
        var batch = RowBatch.In(parts[place])!;
        batch.Rows[0][Array.IndexOf(batch.Columns, column)] = value;
        parts[place] = batch.PartWith(batch.Rows);
        return With(parts);
    }

    public TestCopy WithKeys(Action<NodeKeys> change)
    {
        var keys = new NodeKeys(Keys.At, Keys.Node, new(Keys.Files));
        change(keys);
        return this with { Keys = keys };
    }
}
