using System.Buffers.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Growr.Host.Tests.Upgrades.Peers;

/// <summary>One call in <see cref="PeerStory"/>, with its answer or the code of its refusal.</summary>
internal sealed partial record PeerExchange(
    string From, string To, string Method, JsonElement Request, JsonElement? Answer, string? Refusal)
{
    /// <summary>The method, or for <c>invest</c> its action.</summary>
    [JsonIgnore]
    public string Name => Method == "invest"
        ? PayloadOf(Request.GetProperty("call").GetString()!).GetProperty("action").GetString()!
        : Method;

    /// <summary>Each field with its type. Those of signed texts stand once, under the type of the text.</summary>
    public IEnumerable<Field> Fields() =>
    [
        .. FieldsOf($"call {Name}", Request),
        .. Answer is { } answer ? FieldsOf($"answer {Name}", answer) : [],
    ];

    /// <summary>The signed texts of the call and the answer, also those inside of others.</summary>
    public IEnumerable<string> SignedTexts() => SignedIn(Request).Concat(Answer is { } answer ? SignedIn(answer) : []);

    public static string TypeOf(string signed) => PartOf(signed, 0).GetProperty("typ").GetString()!;

    public static JsonElement PayloadOf(string signed) => PartOf(signed, 1);

    private static IEnumerable<Field> FieldsOf(string path, JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object =>
        [
            new(path, "object"),
            .. value.EnumerateObject().SelectMany(
                field => FieldsOf($"{path}.{BookKey().Replace(field.Name, "BOOK")}", field.Value)),
        ],
        JsonValueKind.Array =>
            [new(path, "list"), .. value.EnumerateArray().SelectMany(item => FieldsOf($"{path}[]", item))],
        JsonValueKind.String when value.GetString() is { } text && Signed().IsMatch(text) =>
            [new(path, TypeOf(text)), .. FieldsOf(RootOf(text), PayloadOf(text))],
        JsonValueKind.True or JsonValueKind.False => [new(path, "Boolean")],
        var kind => [new(path, $"{kind}")],
    };

    // Calls share one type, but each action has its own arguments.
    private static string RootOf(string signed) =>
        PayloadOf(signed).TryGetProperty("action", out var action) ? $"{TypeOf(signed)} {action}" : TypeOf(signed);

    private static IEnumerable<string> SignedIn(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => value.EnumerateObject().SelectMany(field => SignedIn(field.Value)),
        JsonValueKind.Array => value.EnumerateArray().SelectMany(SignedIn),
        JsonValueKind.String when value.GetString() is { } text && Signed().IsMatch(text) =>
            [text, .. SignedIn(PayloadOf(text))],
        _ => [],
    };

    private static JsonElement PartOf(string signed, int part) =>
        JsonElement.Parse(Base64Url.DecodeFromChars(signed.Split('.')[part]));

    [GeneratedRegex(@"^eyJ[\w-]+\.eyJ[\w-]+\.[\w-]+$")]
    private static partial Regex Signed();

    [GeneratedRegex("^[a-z0-9]{52}$")]
    private static partial Regex BookKey();

    internal sealed record Field(string Path, string Type);
}
