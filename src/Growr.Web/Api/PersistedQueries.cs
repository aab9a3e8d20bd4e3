using System.Text.Json;

namespace Growr.Web.Api;

/// <summary>
/// Documents by their SHA-256, so that a client sends a long one once: automatic persisted queries as Apollo's clients speak of them. A hash names
/// one document and no other, whoever sent it first; those not used for longest are forgotten, and sent again.
/// </summary>
internal sealed class PersistedQueries(KnownDocuments? only = null)
{
    /// <summary>Of at most 32 KiB characters each. An application has some hundred.</summary>
    public const int DocumentsMax = 500;

    /// <summary>What clients wait for before they send the document. Not one of the refusals of <see cref="Codes"/>.</summary>
    public const string NotFound = "PERSISTED_QUERY_NOT_FOUND";

    private readonly Lock _gate = new();
    private readonly Dictionary<string, LinkedListNode<(string Hash, string Document)>> _known = [];
    private readonly LinkedList<(string Hash, string Document)> _byUse = [];

    /// <summary>The document a request means: the one it has, or the one it names.</summary>
    /// <exception cref="RefusedError">The hash is not known, or not that of the document; or the document is not one of those that are run here.</exception>
    public string DocumentOf(GraphQLRequest asked) => only is null ? AnyOf(asked) : OnlyOf(asked, only);

    private static string OnlyOf(GraphQLRequest asked, KnownDocuments only)
    {
        var named = asked.DocumentId ?? asked.Extensions?.Member("persistedQuery")?.Text("sha256Hash");
        return (asked.Query.Length == 0 ? only.Find(named ?? "") : only.Has(asked.Query) ? asked.Query : null)
            ?? throw new RefusedError(new Refusal(Codes.Forbidden,
                "This node runs only the documents of its own applications."));
    }

    private string AnyOf(GraphQLRequest asked)
    {
        if (asked.Query.Length == 0 && asked.DocumentId is { } id) return Find(id) ?? throw new RefusedError(new Refusal(NotFound, "PersistedQueryNotFound"));
        if (asked.Extensions?.Member("persistedQuery") is not { ValueKind: JsonValueKind.Object } persisted) return asked.Query;
        var hash = persisted.Text("sha256Hash");
        if (persisted.Whole("version") != 1 || hash is null)
            throw new RefusedError(new Refusal(Codes.Validation,
                "A persisted query needs version 1 and a sha256Hash."));
        if (asked.Query.Length == 0) return Find(hash) ?? throw new RefusedError(new Refusal(NotFound, "PersistedQueryNotFound"));
        if (hash != KnownDocuments.HashOf(asked.Query))
            throw new RefusedError(new Refusal(Codes.Validation, "The sha256Hash does not match the document."));
        if (asked.Query.Length <= DocumentSize.CharactersMax) Keep(hash, asked.Query);
        return asked.Query;
    }

    private string? Find(string hash)
    {
        lock (_gate)
        {
            if (!_known.TryGetValue(hash, out var node)) return null;
            _byUse.Remove(node);
            _byUse.AddLast(node);
            return node.Value.Document;
        }
    }

    private void Keep(string hash, string document)
    {
        lock (_gate)
        {
            if (_known.ContainsKey(hash)) return;
            if (_known.Count == DocumentsMax)
            {
                _known.Remove(_byUse.First!.Value.Hash);
                _byUse.RemoveFirst();
            }
            _known[hash] = _byUse.AddLast((hash, document));
        }
    }
}
