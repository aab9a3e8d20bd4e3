using System.Text.Json;
using Growr.Actors.Feeds;
using Growr.Features.Accounts;
using Growr.Hypercore.Crypto;
using Growr.Node.Custody;
using Growr.Node.Databases;
using Growr.Node.Tenancy;

namespace Growr.Features.Backups.Archives;

/// <summary>
/// A copy of all keys of a node, with the list of those who are erased. It is kept apart from archives and not for
/// long, because erasing a person destroys a key. It opens its own archive and older ones.
/// </summary>
/// <param name="at">The moment of its own archive.</param>
/// <param name="node">Public key of the node.</param>
/// <param name="files">By their names in a data folder.</param>
internal sealed class NodeKeys(DateTimeOffset at, string node, Dictionary<string, byte[]> files)
    : ICustody, ICustodyChange
{
    private long _version = 1;

    public DateTimeOffset At => at;

    public string Node => node;

    public Dictionary<string, byte[]> Files => files;

    /// <summary>As <c>organization/key</c>; none before there are people.</summary>
    public IReadOnlyList<string> DataKeys => KeyRing.DataKeysIn(this);

    /// <summary>Empty in the keys of releases before 1.3.0.</summary>
    public IReadOnlyList<Erasure> Erasures
    {
        get => Read<Erasure[]>(ErasuresName)?.Content ?? [];
        set => Put(ErasuresName, value);
    }

    /// <summary>The damage that an operator has accepted. It does not spoil later backups.</summary>
    public IReadOnlyList<string> AcceptedDamage
    {
        get => Read<string[]>(AcceptedName)?.Content ?? [];
        set => Put(AcceptedName, value);
    }

    public bool IsOfDrill => files.ContainsKey(PathOf(DrillMark.Name));

    bool ICustody.IsShared => false;

    /// <summary>A node that is restored with these keys becomes a drill.</summary>
    public void MarkAsDrill() => Put(DrillMark.Name, ["drill"]);

    /// <summary>Adds a finding to the <see cref="AcceptedDamage"/> of a running node.</summary>
    public static void AcceptDamage(ICustody custody, string finding) => custody.Change(change => change.Write(
        AcceptedName, (custody.Read<string[]>(AcceptedName)?.Content ?? []).Union([finding]).ToArray()));

    /// <summary>The keys of a node, which may be running.</summary>
    /// <param name="place">Its folder and its secret.</param>
    /// <param name="shared">The keys of a cluster. Those in the folder of a member are from before.</param>
    /// <param name="note">Of their archive.</param>
    /// <param name="only">Leaves out the people of all other organizations.</param>
    public static NodeKeys Collect(NodePlace place, CustodyRows? shared, BackupNote note, TenantId? only = null)
    {
        var folder = only is { } tenant ? PersonKeyFiles.FolderOf(tenant) : null;
        var files = shared?.All(folder).ToDictionary(key => PathOf(key.Key), key => key.Value) ?? [];
        var custody = place.In(NodeFolder.CustodyName);
        var paths = PrivateFile.Below(Path.Combine(custody, folder ?? ""), "*.json");
        if (folder is not null && Directory.Exists(custody))
            paths = paths.Concat(Directory.GetFiles(custody, "*.json"));
        // The ring is read again at the end, so that it has the data keys that wrap all the others.
        foreach (var path in shared is null ? paths.Append(place.In(PathOf(KeyRing.Name))) : [])
            if (PrivateFile.Steady(path) is { } bytes)
                files[Path.GetRelativePath(place.Folder, path).Replace('\\', '/')] = bytes;
        files[KeyStore.FileName] = File.ReadAllBytes(NodeFolder.KeyFileOf(place.Folder, place.KeyFile));
        return new NodeKeys(note.At, note.Node, files);
    }

    /// <summary>Reads what <see cref="Write(Stream)"/> has written.</summary>
    /// <exception cref="UserError">It is something else.</exception>
    public static NodeKeys Read(ReadOnlySpan<byte> plain, string name)
    {
        var stored = Parse<Stored>(plain, name);
        return Checked(stored.At, stored.Node, stored.Files, name);
    }

    /// <summary>Reads <see cref="Files"/> alone, as a <see cref="KeysFile"/> has them.</summary>
    /// <exception cref="UserError">It is something else.</exception>
    public static NodeKeys ReadFiles(DateTimeOffset at, string? node, ReadOnlySpan<byte> plain, string name) =>
        Checked(at, node, Parse<Dictionary<string, byte[]>>(plain, name), name);

    /// <summary>Writes them without encryption.</summary>
    public void Write(Stream plain) =>
        JsonSerializer.Serialize(plain, new Stored(at, node, files), BackupNote.JsonOptions);

    public KeyStore OpenSecret() => KeyStore.Of(files[KeyStore.FileName]);

    /// <summary>The data keys of a backup that a rotation has replaced by later ones.</summary>
    public IEnumerable<string> RetiredOf(BackupNote note)
    {
        var numbers = DataKeys.ToLookup(OwnerOf, KeyRing.NumberOf);
        return note.DataKeys.Except(DataKeys)
            .Where(key => numbers[OwnerOf(key)].Any(number => number > KeyRing.NumberOf(key)));
    }

    /// <exception cref="UserError">They do not open that backup.</exception>
    public void RequireFor(BackupNote note)
    {
        if (node != note.Node)
            throw new UserError("These are the keys of another node. Name the keys of this one with --keys.");
        if (at < note.At)
            throw new UserError($"The keys were saved at {BackupNote.Text(at)}, before the backup, so newer keys are "
                + "missing. Name the keys of the backup, or newer ones, with --keys.");
        // An organization that was deleted since is deleted again when the node starts.
        var deleted = KeyRing.DestroyedIn(this).ToHashSet();
        // The tables of these backups are loaded as they are, so nothing can be left out of them.
        var spared = note is { IsFirstFormat: true, IsPostgreSql: true } ? [] : RetiredOf(note);
        if (note.DataKeys.Except([.. DataKeys, .. spared]).FirstOrDefault(key => !deleted.Contains(OwnerOf(key)))
            is { } missing)
            throw new UserError(
                $"The keys lack the data key {missing}. Name the keys that were saved with the backup.");
    }

    /// <summary>
    /// These keys with the erasures, deletions and moves of newer ones. Unlike the newer keys alone, they still open
    /// what was sealed before a rotation. Keys that are not newer ones of the same node are returned as they are.
    /// </summary>
    public NodeKeys UpdatedBy(NodeKeys newer)
    {
        if (newer.Node != node || newer.At <= at) return newer;
        var updated = new NodeKeys(newer.At, node, new(files)) { Erasures = [.. Erasures.Union(newer.Erasures)] };
        using var secret = OpenSecret();
        foreach (var deleted in KeyRing.DestroyedIn(newer)) new PersonKeyFiles(secret, updated).DestroyAll(deleted);
        updated.Put(Departures.ListName, Departures.ListedIn(newer));
        return updated;
    }

    /// <summary>Damaged keys are read as missing ones, which the check of the content reports.</summary>
    public Kept<T>? Read<T>(string name, long newerThan = 0) where T : class
    {
        if (newerThan > 0 || !files.TryGetValue(PathOf(name), out var file)) return null;
        try { return new(CustodyFile.Parse<T>(file), Version: 1); }
        catch (JsonException) { return null; }
    }

    /// <summary>Stores a list among the keys, or removes an empty one.</summary>
    public void Put<T>(string name, IReadOnlyList<T> list)
    {
        if (list is []) files.Remove(PathOf(name));
        else files[PathOf(name)] = CustodyFile.BytesOf(list);
    }

    T ICustody.Change<T>(Func<ICustodyChange, T> change) => change(this);

    IReadOnlyList<string> ICustodyChange.NamesIn(string folder) => [.. files.Keys
        .Where(path => path.StartsWith(PathOf($"{folder}/"), StringComparison.Ordinal))
        .Select(path => path[PathOf("").Length..])];

    Kept<T> ICustodyChange.Write<T>(string name, T content)
    {
        files[PathOf(name)] = CustodyFile.BytesOf(content);
        return new(content, ++_version);
    }

    void ICustodyChange.Destroy(string name) => files.Remove(PathOf(name));

    private static T Parse<T>(ReadOnlySpan<byte> plain, string name)
    {
        ArchiveLimits.RequireKeyCount(name, plain);
        try { return JsonSerializer.Deserialize<T>(plain, BackupNote.JsonOptions) ?? throw NoKeys(name); }
        catch (JsonException) { throw NoKeys(name); }
    }

    private static NodeKeys Checked(DateTimeOffset at, string? node, Dictionary<string, byte[]>? files, string name) =>
        node is not null && files?.GetValueOrDefault(KeyStore.FileName) is { Length: Corestore.PrimaryKeyBytes }
        && files.All(file => file.Value is not null && !file.Key.Any(char.IsControl))
            ? new(at, node, files)
            : throw NoKeys(name);

    private static UserError NoKeys(string name) => new($"{name} does not contain the keys of a node, or is damaged.");

    private static TenantId OwnerOf(string dataKey) => new(dataKey.Split('/')[0]);

    private static string PathOf(string name) => $"{NodeFolder.CustodyName}/{name}";

    public const string ErasuresName = "erasures.json", AcceptedName = JournalHoles.AcceptedName;

    private sealed record Stored(DateTimeOffset At, string? Node, Dictionary<string, byte[]>? Files);
}
