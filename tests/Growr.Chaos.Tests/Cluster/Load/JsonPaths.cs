using System.Globalization;
using System.Text.Json;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>Reads JSON by paths such as <c>errors.0.message</c>.</summary>
internal static class JsonPaths
{
    public static string? Find(this JsonElement json, string path) => json.At(path)?.ToString();

    public static IEnumerable<JsonElement> All(this JsonElement json, string path) =>
        (json.At(path) ?? throw new InvalidDataException($"There is no {path} in {json}.")).EnumerateArray();

    public static string Text(this JsonElement json, string path) =>
        json.Find(path) ?? throw new InvalidDataException($"There is no {path} in {json}.");

    public static decimal Number(this JsonElement json, string path) =>
        decimal.Parse(json.Text(path), CultureInfo.InvariantCulture);

    private static JsonElement? At(this JsonElement json, string path)
    {
        foreach (var name in path.Split('.'))
            if (json.ValueKind == JsonValueKind.Array && name == "0")
                json = json.EnumerateArray().FirstOrDefault();
            else if (json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var inner))
                json = inner;
            else
                return null;
        return json.ValueKind is JsonValueKind.Null or JsonValueKind.Undefined ? null : json;
    }
}
