using System.Collections.Concurrent;
using GraphQLParser;
using GraphQLParser.AST;

namespace Growr.Web.Api;

/// <summary>Documents that were parsed and found valid, so that neither is done again. Safe for many threads.</summary>
internal sealed class ValidDocuments
{
    private readonly ConcurrentDictionary<string, GraphQLDocument> _known = [];

    public GraphQLDocument? Find(string text) => _known.GetValueOrDefault(text);

    public void Keep(string text, GraphQLDocument document)
    {
        // One with a text in it seldom comes twice, and may have a password. Of one with several operations only the
        // one that was run has met all rules.
        if (text.Contains('"', StringComparison.Ordinal) || document.OperationsCount() != 1)
            return;
        if (_known.Count >= DocumentsMax || _known.Sum(one => one.Key.Length) + text.Length > CharactersMax)
            _known.Clear();
        _known[text] = document;
    }

    // An application has some hundred; together they take a few megabytes.
    private const int DocumentsMax = 300;
    private const int CharactersMax = 1024 * 1024;
}
