using System.Text.Json;
using System.Text.Json.Nodes;

namespace Growr.Features.Core;

/// <summary>A form shows the present values, so a program that leaves a field out must not lose its value either.
/// </summary>
internal static class Omitted
{
    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();

    /// <summary>The record that was sent, with the present value of each field that its sender has left out.</summary>
    /// <param name="sent">As it was read.</param>
    /// <param name="present">Null if there is no such record yet.</param>
    /// <param name="given">Its part of <see cref="UseCase.GivenFields"/>.</param>
    public static T Keeping<T>(this T sent, T? present, JsonNode? given) where T : class =>
        given is JsonObject fields && present is not null
            ? Merged(NodeOf(sent), NodeOf(present), fields).Deserialize<T>(Wire)!
            : sent;

    private static JsonObject Merged(JsonObject sent, JsonObject present, JsonObject given)
    {
        foreach (var (name, value) in given)
            if (value is JsonObject fields && present[name] is JsonObject inner)
                Merged(sent[name]!.AsObject(), inner, fields);
            else if (sent.ContainsKey(name))
                present[name] = sent[name]?.DeepClone();
            else
                present.Remove(name);
        return present;
    }

    private static JsonObject NodeOf<T>(T record) => JsonSerializer.SerializeToNode(record, Wire)!.AsObject();
}
