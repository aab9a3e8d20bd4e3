using GraphQLParser.AST;

namespace Growr.Web.Api;

/// <summary>
/// How much a document is, with each fragment counted as often as it is used. Looked at before anything else, as validating takes the square
/// of it; counting takes one walk, since a fragment is counted once and remembered.
/// </summary>
internal sealed class DocumentSize
{
    /// <summary>The longest an application sends, all of a project, has two thousand.</summary>
    public const int CharactersMax = 32 * 1024;

    /// <summary>Fields, fragments and their uses, when all are written out. What tools ask first has a hundred.</summary>
    public const int SelectionsMax = 2_000;

    /// <summary>Operations of one document, and variables and directives of all of them together.</summary>
    public const int PartsMax = 200;

    /// <summary>Of another name for a field. It stands in the answer as often as the field does, and in the path of each error.</summary>
    public const int AliasCharactersMax = 64;

    private readonly Dictionary<string, GraphQLFragmentDefinition> _fragments = [];
    private readonly Dictionary<string, long> _counted = [];
    private long _parts;
    private bool _hasLongAlias;

    private DocumentSize(GraphQLDocument document)
    {
        foreach (var fragment in document.Definitions.OfType<GraphQLFragmentDefinition>()) _fragments.TryAdd(fragment.FragmentName.Name.StringValue, fragment);
    }

    /// <summary>Why a document is too large to be looked at; null when it is not.</summary>
    public static Refusal? RefusalOf(GraphQLDocument document)
    {
        var size = new DocumentSize(document);
        var selections = 0L;
        foreach (var definition in document.Definitions)
        {
            size._parts++;
            if (definition is GraphQLFragmentDefinition fragment) selections += size.Count(fragment);
            if (definition is not GraphQLOperationDefinition operation) continue;
            size._parts += (operation.Variables?.Count ?? 0) + (operation.Directives?.Count ?? 0);
            selections += size.Count(operation.SelectionSet);
        }
        return size._parts > PartsMax ? TooLarge($"at most {PartsMax} operations, fragments, variables and directives")
            : size._hasLongAlias ? TooLarge($"aliases can have at most {AliasCharactersMax} characters")
            : selections > SelectionsMax ? TooLarge($"at most {SelectionsMax} fields and fragments, each use counted")
            : new RepeatedFields(size._fragments).AreTooMany(document) ? TooLarge($"one field is repeated too often")
            : null;
    }

    public static Refusal TooLarge(Phrase limit) => new(Codes.Validation, $"The document is too large: {limit}.");

    private long Count(GraphQLSelectionSet? selections)
    {
        var sum = 0L;
        foreach (var one in selections?.Selections ?? [])
        {
            _parts += (one as IHasDirectivesNode)?.Directives?.Count ?? 0;
            _hasLongAlias |= one is GraphQLField { Alias.Name.Value.Length: > AliasCharactersMax };
            sum += 1 + one switch
            {
                GraphQLField field => Count(field.SelectionSet),
                GraphQLInlineFragment inline => Count(inline.SelectionSet),
                GraphQLFragmentSpread use when _fragments.TryGetValue(use.FragmentName.Name.StringValue, out var fragment) => Count(fragment),
                _ => 0,
            };
            if (sum > SelectionsMax) return sum;        // enough is known
        }
        return sum;
    }

    /// <summary>A fragment within itself counts nothing there: validation says what is wrong with it.</summary>
    private long Count(GraphQLFragmentDefinition fragment)
    {
        var name = fragment.FragmentName.Name.StringValue;
        if (_counted.TryGetValue(name, out var known)) return known;
        _counted[name] = 0;
        return _counted[name] = Count(fragment.SelectionSet);
    }
}
