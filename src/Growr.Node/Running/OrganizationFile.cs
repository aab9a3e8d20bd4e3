using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Tenancy;
using Growr.Node.Upgrades;

namespace Growr.Node.Running;

/// <summary>The organizations of a node, in one file of its data folder, which is read once: one process at a time has the folder.</summary>
public sealed class OrganizationFile(string folder) : OrganizationList
{
    internal const string FileName = "organizations.json";

    private readonly string _path = Path.Combine(folder, FileName);
    private readonly Lock _turn = new();
    private volatile IReadOnlyList<Organization>? _known;

    /// <inheritdoc/>
    /// <exception cref="UserError">The file cannot be read as organizations.</exception>
    public override IReadOnlyList<Organization> Read()
    {
        if (_known is { } known) return known;
        lock (_turn) return _known ??= Load();
    }

    /// <summary>The file is whole at every moment.</summary>
    protected override void Store(Func<IReadOnlyList<Organization>, Organization?> rule)
    {
        lock (_turn)
            if (rule(Read()) is { } next) Store(With(Read(), next));
    }

    internal override void Remove(TenantId id, Func<Organization, bool> rule)
    {
        lock (_turn)
        {
            if (Find(id) is not { } found || !rule(found)) return;
            Store([.. Read().Where(one => one.Id != id)]);
            Removed(id);
        }
    }

    /// <exception cref="JsonException">The bytes are not those of such a file.</exception>
    internal static IReadOnlyList<Organization> Parse(byte[] file) =>
        JsonSerializer.Deserialize<List<JsonObject?>>(file, Options) is { } read
            ? read.ConvertAll(stored => BasicPolicy.ReadOrganization(stored, Options))
            : throw new JsonException("null is not an organization.");

    private IReadOnlyList<Organization> Load()
    {
        if (!File.Exists(_path)) return [];
        try { return Parse(File.ReadAllBytes(_path)); }
        catch (JsonException wrong)
        {
            throw new UserError($"{_path} is damaged{At(wrong)}. Restore it from a backup.");
        }
    }

    private void Store(IReadOnlyList<Organization> organizations)
    {
        var next = _path + ".new";
        using (var file = new FileStream(next, FileMode.Create, FileAccess.Write))
        {
            JsonSerializer.Serialize(file, organizations, Options);
            file.Flush(flushToDisk: true);
        }
        File.Move(next, _path, overwrite: true);
        FolderFlush.Flush(folder);
        _known = organizations;
    }

    private static string At(JsonException wrong) => wrong.LineNumber is { } line ? $" in line {line + 1}" : "";

    internal static readonly JsonSerializerOptions Options = new(WireTypes.JsonOptions()) { WriteIndented = true };
}
