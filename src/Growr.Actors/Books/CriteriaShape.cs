using System.Text.Json.Nodes;

namespace Growr.Actors.Books;

/// <summary>What strangers may know of criteria: which credentials and which questions, without the values that answers are measured against.</summary>
public static class CriteriaShape
{
    public static JsonObject Of(JsonObject criteria)
    {
        var shape = criteria.Only("version", "sets", "debtsElsewhere");
        if (criteria["credentials"] is JsonArray credentials)
            shape["credentials"] = new JsonArray([.. credentials.Select(one => one!.AsObject().Only("id", "categories", "vct", "multiple"))]);
        if (criteria["rule"] is { } rule) shape["rule"] = RuleShape(rule);
        return shape;
    }

    private static JsonNode? RuleShape(JsonNode? rule) => rule switch
    {
        JsonObject { Count: 1 } operation when operation.First() is var (name, arguments) =>
            new JsonObject { [name] = name is "var" or "exists" or "missing" ? PathOf(arguments) : RuleShape(arguments) },
        JsonArray items => new JsonArray([.. items.Select(RuleShape)]),
        _ => "*",
    };

    /// <summary>The claim that is asked for; a value to use in its place stays unsaid.</summary>
    private static JsonNode? PathOf(JsonNode? arguments) => arguments is JsonArray { Count: > 0 } items ? items[0]?.DeepClone() : arguments?.DeepClone();
}
