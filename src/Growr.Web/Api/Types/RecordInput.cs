using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using GraphQL;
using GraphQL.Types;

namespace Growr.Web.Api.Types;

/// <summary>Takes what a client sent as JSON, to be read as the record it stands for.</summary>
internal sealed class RecordInput : InputObjectGraphType
{
    public override object ParseDictionary(IDictionary<string, object?> value) => new GivenJson(new JsonObject(
        value.Select(field =>
            KeyValuePair.Create(field.Key, Node(field.Value, Fields.Find(field.Key)!.ResolvedType)))));

    /// <param name="value">As GraphQL has parsed it.</param>
    /// <param name="type">Of the argument or field; null inside free JSON.</param>
    public static JsonNode? Node(object? value, IGraphType? type = null) => value switch
    {
        null => null,
        // GraphQL lets clients write an ID as a number.
        IFormattable number when type?.GetNamedType() is IdGraphType =>
            JsonValue.Create(number.ToString(null, CultureInfo.InvariantCulture)),
        // A variable can be used in several places, and a node has one parent.
        GivenJson given => given.Json.Parent is null ? given.Json : given.Json.DeepClone(),
        string text => JsonValue.Create(text),
        IDictionary<string, object?> fields =>
            new JsonObject(fields.Select(field => KeyValuePair.Create(field.Key, Node(field.Value)))),
        System.Collections.IEnumerable items =>
            new JsonArray([.. items.Cast<object?>().Select(item => Node(item, type))]),
        _ => JsonSerializer.SerializeToNode(value),
    };
}

/// <summary>An object that a client sent. GraphQL would take the bare node for a list.</summary>
internal sealed record GivenJson(JsonNode Json);
