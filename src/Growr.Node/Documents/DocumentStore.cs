using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Feeds;

namespace Growr.Node.Documents;

/// <summary>Documents in a folder of a node, a file each under its hash.</summary>
internal sealed class DocumentStore(string folder) : IDocuments
{
    private readonly Lock _turn = new();
    private readonly HashSet<TenantId> _deleted = [];

    public void Keep(TenantId tenant, SignableDocument document, Func<ImmutableArray<string>> sign)
    {
        lock (_turn)
        {
            if (_deleted.Contains(tenant)) throw new InvalidOperationException($"{tenant} was deleted.");
            var path = PathOf(tenant, document.Hash);
            if (!File.Exists(path)) Write(path, new SignedDocument(document.Title, document.Content, sign()));
        }
    }

    public void Restore(TenantId tenant, string hash, SignedDocument document) => Write(PathOf(tenant, hash), document);

    public void Add(TenantId tenant, string hash, string signature)
    {
        lock (_turn)
            if (Find(tenant, hash) is { } known && !known.Signatures.Contains(signature)) Write(PathOf(tenant, hash), known with { Signatures = known.Signatures.Add(signature) });
    }

    public SignedDocument? Find(TenantId tenant, string hash)
    {
        var path = PathOf(tenant, hash);
        if (!File.Exists(path)) return null;
        return Parse(File.ReadAllBytes(path), path).Checked(hash, path);
    }

    public IReadOnlyList<string> HashesOf(TenantId tenant, string prefix = "") =>
        [.. FilesOf(tenant, prefix).Select(file => Path.GetFileNameWithoutExtension(file.Name))];

    public long BytesOf(TenantId tenant) => FilesOf(tenant).Sum(file => file.Length);

    /// <summary>Deletes all documents of an organization, and takes no more.</summary>
    public void Delete(TenantId tenant)
    {
        lock (_turn) _deleted.Add(tenant);
        if (FolderOf(tenant) is not { Exists: true } place) return;
        place.Delete(recursive: true);
        FolderFlush.Flush(folder);
    }

    private IEnumerable<FileInfo> FilesOf(TenantId tenant, string prefix = "") =>
        FolderOf(tenant) is { Exists: true } place ? place.EnumerateFiles($"{prefix}*.json") : [];

    private DirectoryInfo FolderOf(TenantId tenant) => new(Path.Combine(folder, tenant.Value));

    /// <summary>What a file contains.</summary>
    /// <exception cref="InvalidDataException">It is damaged.</exception>
    public static SignedDocument Parse(byte[] file, string path)
    {
        try { return JsonSerializer.Deserialize<SignedDocument>(file, Options) ?? throw new JsonException("null"); }
        catch (JsonException damaged) { throw new InvalidDataException($"{path} is damaged.", damaged); }
    }

    public static byte[] BytesOf(SignedDocument document) => JsonSerializer.SerializeToUtf8Bytes(document, Options);

    private static void Write(string path, SignedDocument document)
    {
        var place = FolderFlush.Make(Path.GetDirectoryName(path)!);
        var next = path + ".new";
        File.Delete(next);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using (var file = new FileStream(next, options))
        {
            file.Write(BytesOf(document));
            file.Flush(flushToDisk: true);
        }
        File.Move(next, path, overwrite: true);
        FolderFlush.Flush(place);
    }

    private string PathOf(TenantId tenant, string hash) => Path.Combine(folder, tenant.Value, $"{hash}.json");

    private static readonly JsonSerializerOptions Options = WireTypes.JsonOptions();
}
