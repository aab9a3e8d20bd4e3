using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace Growr.Features.Relays;

/// <summary>An event of NIP-01. Its time is in Unix seconds; only the inside of a private message is unsigned.
/// </summary>
internal sealed record NostrEvent(
    string Id, string Author, long CreatedAt, int Kind, string[][] Tags, string Content, string? Signature)
{
    public static NostrEvent Unsigned(string author, int kind, long createdAt, string[][] tags, string content)
    {
        var text = $"[0,{Quote(author)},{createdAt},{kind},{Write(tags)},{Quote(content)}]";
        var id = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        return new NostrEvent(id, author, createdAt, kind, tags, content, null);
    }

    /// <returns>Null unless form, ID and signature are right.</returns>
    public static NostrEvent? Read(string json) =>
        StrictJson.TryParse(json, BytesMax, out var value) ? Read(value) : null;

    /// <inheritdoc cref="Read(string)"/>
    public static NostrEvent? Read(JsonElement json)
    {
        if (json.Text("pubkey") is not { } author || json.Text("sig") is not { } signature
            || json.Text("content") is not { } content
            || json.Whole("kind") is not ({ } kind and >= 0 and <= ushort.MaxValue)
            || json.Whole("created_at") is not ({ } createdAt and >= 0 and <= uint.MaxValue)
            || json.Member("tags") is not { ValueKind: JsonValueKind.Array } tags
            || !tags.EnumerateArray().All(IsTag)) return null;
        var read = Unsigned(author, (int)kind, createdAt, tags.Deserialize<string[][]>()!, content);
        return read.Id == json.Text("id") && NostrKey.HasSigned(author, read.Id, signature)
            ? read with { Signature = signature }
            : null;
    }

    /// <summary>The first value of each tag with this name; empty text for a tag without one.</summary>
    public string[] Values(string name) =>
        [.. Tags.Where(tag => tag.FirstOrDefault() == name).Select(tag => tag.ElementAtOrDefault(1) ?? "")];

    public string ToJson() =>
        $"{{\"id\":\"{Id}\",\"pubkey\":\"{Author}\",\"created_at\":{CreatedAt},\"kind\":{Kind},\"tags\":{Write(Tags)},"
        + $"\"content\":{Quote(Content)}{(Signature is null ? "" : $",\"sig\":\"{Signature}\"")}}}";

    public override string ToString() => $"{Kind} {Id}";

    private static bool IsTag(JsonElement tag) =>
        tag.ValueKind == JsonValueKind.Array && tag.EnumerateArray().All(one => one.ValueKind == JsonValueKind.String);

    private static string Write(string[][] tags) =>
        $"[{string.Join(',', tags.Select(tag => $"[{string.Join(',', tag.Select(Quote))}]"))}]";

    // Every encoder of .NET escapes more than JSON must, which gives another ID.
    private static string Quote(string text)
    {
        var quoted = new StringBuilder(text.Length + 2).Append('"');
        foreach (var letter in text)
        {
            var place = "\"\\\n\r\t\b\f".IndexOf(letter, StringComparison.Ordinal);
            if (place >= 0) quoted.Append('\\').Append("\"\\nrtbf"[place]);
            else if (letter < ' ') quoted.Append("\\u00").Append(Convert.ToHexStringLower([(byte)letter]));
            else quoted.Append(letter);
        }
        return quoted.Append('"').ToString();
    }

    /// <summary>The longest encrypted content has 87,472 bytes.</summary>
    public const int BytesMax = 128 * 1024;
}
