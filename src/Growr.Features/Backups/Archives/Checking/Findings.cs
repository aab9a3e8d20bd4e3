using Growr.Node.Databases;

namespace Growr.Features.Backups.Archives;

/// <summary>The damage of a node: one sentence for each kind and owner, however often it occurs.</summary>
internal sealed class Findings
{
    public const string LostHeads = "The signed heads of the books are lost";
    public const string LostDocument = "A signed document is missing";

    private readonly Dictionary<(string Owner, string What), (int Count, string Example)> _found = [];
    private readonly HashSet<string> _deleted = [];

    /// <summary>The same damage gives the same sentences, in whatever order it was found.</summary>
    public IEnumerable<string> Sentences => _found.Where(one => !_deleted.Contains(one.Key.Owner))
        .Select(one => JournalHoles.SentenceOf(one.Key.What, one.Value.Example, one.Value.Count))
        .Order(StringComparer.Ordinal);

    /// <summary>A restore writes new databases, so the same damage to one of them is new damage.</summary>
    public static bool OutlastsRestore(string sentence) => !sentence.StartsWith(LostHeads, StringComparison.Ordinal)
        && !sentence.Contains(".db is damaged:", StringComparison.Ordinal);

    /// <summary>The path of a lost document. Accepted sentences are stored, so the sentence cannot gain it.</summary>
    public static string? LostFileOf(string sentence) => sentence.Split(':', ',', '.') is [LostDocument, var hash, ..]
        ? $"{NodeFolder.DocumentsName}/*/{hash.Trim()}.json"
        : null;

    public void Add(string owner, string what, string example)
    {
        example = example.ReplaceLineEndings(" ").TrimEnd('.');
        var (count, first) = _found.GetValueOrDefault((owner, what), (Count: 0, Example: example));
        _found[(owner, what)] = (count + 1, string.CompareOrdinal(example, first) < 0 ? example : first);
    }

    /// <summary>The data of a deleted organization goes piece by piece, so what is left of it need not fit.</summary>
    public void Excuse(string deleted) => _deleted.Add(deleted);
}
