using System.Text.Json;
using Growr.Features.Accounts;

namespace Growr.Features.Notifications;

/// <summary>
/// What a text message is about. The queue keeps this instead of words, and asks for them when it sends, so a message
/// that has waited for the morning or for its gateway says what is true then.
/// </summary>
internal abstract record TextCause
{
    /// <returns>Null if there is nothing to say any longer.</returns>
    public abstract Task<string?> WriteAsync(GrowrNode node, User to);

    public string ToJson() => JsonSerializer.Serialize(this, GetType(), Json);

    /// <returns>Null for a type that an upgrade has renamed while its message waited.</returns>
    public static TextCause? Read(string type, string json) =>
        typeof(TextCause).Assembly.GetType(type) is { } found && found.IsSubclassOf(typeof(TextCause))
            ? (TextCause?)JsonSerializer.Deserialize(json, found, Json)
            : null;

    private static readonly JsonSerializerOptions Json = WireTypes.JsonOptions();
}
