using GraphQLParser.AST;

namespace Growr.Web.Api;

/// <summary>
/// Counts the pairs of fields that have one place in the answer. Validation compares each pair, once more for each
/// fragment around it, and makes an error for each that differs.
/// </summary>
/// <param name="fragments">Of the document, by name.</param>
internal sealed class RepeatedFields(Dictionary<string, GraphQLFragmentDefinition> fragments)
{
    // Enough for a hundred fragments side by side that all ask for the same two fields.
    private const int WorkMax = 25_000;

    private readonly HashSet<string> _open = [];
    private long _work;

    public bool AreTooMany(GraphQLDocument document)
    {
        foreach (var definition in document.Definitions.OfType<IHasSelectionSetNode>())
            Count(definition.SelectionSet, new Place(), times: 1);
        return _work > WorkMax;
    }

    private void Count(GraphQLSelectionSet? selections, Place place, int times)
    {
        foreach (var one in selections?.Selections ?? [])
            if (++_work > WorkMax)
                return;
            else if (one is GraphQLField field)
            {
                var inner = place.Of((field.Alias?.Name ?? field.Name).StringValue);
                _work += inner.Fields++ * times;
                Count(field.SelectionSet, inner, times);
            }
            else if (one is GraphQLInlineFragment inline)
                Count(inline.SelectionSet, place, times + 1);
            else if (one is GraphQLFragmentSpread { FragmentName.Name.StringValue: var name } && _open.Add(name))
            {
                Count(fragments.GetValueOrDefault(name)?.SelectionSet, place, times);
                _open.Remove(name);
            }
    }

    private sealed class Place
    {
        private readonly Dictionary<string, Place> _inner = [];

        public int Fields { get; set; }

        public Place Of(string name) => _inner.TryGetValue(name, out var known) ? known : _inner[name] = new();
    }
}
