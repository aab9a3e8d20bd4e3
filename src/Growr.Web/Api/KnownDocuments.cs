using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Growr.Web.Api;

/// <summary>The documents an operator lets clients send, each under its hash, and no others.</summary>
// GraphQL.NET's persisted queries cannot replace this. They refuse a listed document that is sent as text or by
// Apollo's hash.
public sealed class KnownDocuments
{
    private readonly IReadOnlyDictionary<string, string> _byHash;
    private readonly HashSet<string> _texts;

    private KnownDocuments(IReadOnlyDictionary<string, string> byHash) => (_byHash, _texts) = (byHash, [.. byHash.Values]);

    /// <summary>The document a hash names; null when it is not on the list.</summary>
    internal string? Find(string hash) => _byHash.GetValueOrDefault(hash);

    /// <summary>Whether a document is on the list.</summary>
    internal bool Has(string document) => _texts.Contains(document);

    /// <summary>
    /// Reads the file that <c>--documents</c> names: a JSON object from hash (lower hex) to document. The hash is SHA-256, or MD5 or SHA-1: Relay's compiler writes MD5 by default, and
    /// either of the others when told.
    /// </summary>
    /// <exception cref="UserError">It is not there, is no such object, or a hash is not that of its document.</exception>
    public static KnownDocuments Read(string path)
    {
        try
        {
            var read = JsonSerializer.Deserialize<Dictionary<string, string?>>(GivenFile.Text(path)) ?? throw NoList(path);
            return read.FirstOrDefault(one => one.Value is null || !IsHashOf(one.Key, one.Value)) is { Key: { } hash } wrong
                ? throw new UserError(wrong.Value is null ? $"{path}: {hash} has no document." : $"{path}: {hash} is not the SHA-256, SHA-1 or MD5 of its document.", UserError.Usage)
                : new KnownDocuments(read.ToDictionary(one => one.Key, one => one.Value!));
        }
        catch (Exception fault) when (fault is JsonException or IOException)
        {
            throw NoList(path);
        }
    }

    private static UserError NoList(string path) =>
        new($"{path} is not a list of documents. Write a JSON object from the SHA-256 of each, in lower-case hex, to "
            + "its text, or use the file that Relay's compiler writes.", UserError.Usage);

    // The hash is a name here: whoever writes the list vouches for its documents.
    private static bool IsHashOf(string hash, string document)
    {
        var text = Encoding.UTF8.GetBytes(document);
        return hash == Convert.ToHexStringLower(hash.Length switch { MD5.HashSizeInBytes * 2 => MD5.HashData(text), SHA1.HashSizeInBytes * 2 => SHA1.HashData(text), _ => SHA256.HashData(text) });
    }

    internal static string HashOf(string document) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(document)));
}
