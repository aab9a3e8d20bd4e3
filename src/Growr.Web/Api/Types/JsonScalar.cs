using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using GraphQL.Types;
using GraphQLParser.AST;

namespace Growr.Web.Api.Types;

/// <summary>A JSON object as it is: claims of a credential, a query. What it must look like says who reads it.</summary>
internal sealed class JsonScalar : ScalarGraphType
{
    public JsonScalar() => (Name, Description) = ("Json", "A JSON object.");

    public override object? ParseLiteral(GraphQLValue value) => value is GraphQLObjectValue record ? new GivenJson(Node(record)) : ThrowLiteralConversionError(value);

    public override object? ParseValue(object? value) => value switch
    {
        null => null,
        IDictionary<string, object?> fields => new GivenJson(RecordInput.Node(fields)!),
        _ => ThrowValueConversionError(value),
    };

    public override object? Serialize(object? value) => value switch
    {
        GivenJson { Json: JsonObject json } => json.Deserialize<JsonElement>(),
        null => null,
        _ => ThrowSerializationError(value),
    };

    private JsonObject Node(GraphQLObjectValue record)
    {
        var json = new JsonObject();
        foreach (var field in record.Fields ?? [])
            if (!json.TryAdd(field.Name.StringValue, Node(field.Value))) ThrowLiteralConversionError(record);
        return json;
    }

    private JsonNode? Node(GraphQLValue value) => value switch
    {
        GraphQLNullValue => null,
        GraphQLObjectValue record => Node(record),
        GraphQLListValue list => new JsonArray([.. (list.Values ?? []).Select(Node)]),
        GraphQLStringValue text => JsonValue.Create((string)text.Value),
        GraphQLBooleanValue truth => JsonValue.Create(truth.BoolValue),
        GraphQLIntValue number when long.TryParse(number.Value.Span, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var whole) => JsonValue.Create(whole),
        _ => JsonSerializer.SerializeToNode(ThrowLiteralConversionError(value)),
    };
}
