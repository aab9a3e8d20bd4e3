using System.Text.Json;
using System.Text.Json.Nodes;
using GraphQL.Types;

namespace Growr.Host.Api;

/// <summary>Takes what a client sent as JSON, to be read as the record it stands for.</summary>
internal sealed class RecordInput : InputObjectGraphType
{
    public override object ParseDictionary(IDictionary<string, object?> value) => new GivenJson(Node(value));

    public static JsonObject Node(IDictionary<string, object?> fields) =>
        new(fields.Select(field => KeyValuePair.Create(field.Key, Node(field.Value))));

    public static JsonNode? Node(object? value) => value switch
    {
        null => null,
        // A variable can be used in several places, and a node has one parent.
        GivenJson given => given.Json.Parent is null ? given.Json : given.Json.DeepClone(),
        string text => JsonValue.Create(text),
        IDictionary<string, object?> fields => Node(fields),
        System.Collections.IEnumerable items => new JsonArray([.. items.Cast<object?>().Select(Node)]),
        _ => JsonSerializer.SerializeToNode(value),
    };
}

/// <summary>An object that a client sent. GraphQL would take the bare node for a list.</summary>
internal sealed record GivenJson(JsonNode Json);
