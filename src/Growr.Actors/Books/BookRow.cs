using System.Text.Json.Nodes;

namespace Growr.Actors.Books;

/// <summary>One change of a book: a key and its new value, or null to take the key out.</summary>
public sealed class BookRow
{
    /// <param name="key">See <see cref="BookKeys"/>; UTF-8 in the book.</param>
    /// <param name="value">Carries <c>v</c>, the version of its schema.</param>
    public BookRow(string key, JsonObject? value) =>
        (Key, Bytes) = (key, value is null ? null : CanonicalJson.Bytes(value));

    public string Key { get; }

    /// <summary>The value as <see cref="CanonicalJson"/>.</summary>
    public byte[]? Bytes { get; internal init; }

    /// <summary>The value, parsed anew.</summary>
    public JsonObject? Value => Bytes is null ? null : JsonNode.Parse(Bytes)!.AsObject();
}
