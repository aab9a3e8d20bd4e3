using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace Growr.Actors.Tests.Support;

/// <summary>Makes the JSON of a message from its type alone, so that no message and no field is forgotten.</summary>
/// <param name="options">Those of the wire.</param>
/// <param name="hasOptional">Whether fields that are left out when empty get a value, too.</param>
internal sealed class WireSample(JsonSerializerOptions options, bool hasOptional)
{
    public JsonNode? Of(Type declared)
    {
        var form = options.GetTypeInfo(Nullable.GetUnderlyingType(declared) ?? declared);
        return form.Kind switch
        {
            JsonTypeInfoKind.Object => new JsonObject(form.Properties.Where(IsGiven)
                .Select(field => KeyValuePair.Create(field.Name, Of(field.PropertyType)))),
            JsonTypeInfoKind.Enumerable => new JsonArray(Of(form.ElementType!)),
            JsonTypeInfoKind.Dictionary => new JsonObject { [$"{Of(form.KeyType!)}"] = Of(form.ElementType!) },
            _ when form.Type.IsEnum => JsonSerializer.SerializeToNode(Enum.GetValues(form.Type).GetValue(0), form),
            _ => JsonNode.Parse(
                Values.FirstOrDefault(json => Record.Exception(() => JsonSerializer.Deserialize(json, form)) is null)
                ?? throw new InvalidOperationException($"Add a value for {form.Type} to {nameof(WireSample)}.")),
        };
    }

    private bool IsGiven(JsonPropertyInfo field) =>
        field.Get is not null && (field.Set is not null || field.AssociatedParameter is not null)
        && (hasOptional || field.AttributeProvider?.IsDefined(typeof(JsonIgnoreAttribute), inherit: true) != true);

    // A type with a JSON form of its own gets the first that it can read.
    private static readonly string[] Values =
    [
        "\"text\"", "7", "true", "\"18\"", "\"KES\"", "\"coop/loans/one\"", "\"2026-01-10T09:30:00+00:00\"",
        "\"2026-01-10\"", """{"amount":"12.50","currency":"KES"}""",
    ];
}
