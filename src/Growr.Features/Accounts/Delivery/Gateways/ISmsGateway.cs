using System.Text.Json;

namespace Growr.Features.Accounts.Delivery.Gateways;

/// <summary>The API of a gateway that the node knows by name. It only translates, and sends nothing itself.</summary>
internal interface ISmsGateway
{
    static readonly ISmsGateway[] All = [new AfricasTalkingSms(), new TwilioSms()];

    /// <summary>As <c>--sms</c> names it.</summary>
    string Name { get; }

    Uri ApiOf(string account);

    /// <param name="settings">The account.</param>
    /// <param name="from">Null for the gateway's own sender.</param>
    /// <param name="to">With + and the country code.</param>
    /// <param name="text">The message.</param>
    /// <param name="reportsTo">Where the node takes delivery reports; null if it has no such address.</param>
    SmsRequest Request(SmsSettings settings, string? from, string to, string text, string? reportsTo);

    /// <summary>Reads the answer to a request; null where only its HTTP status says something.</summary>
    SmsAnswer? ReadAnswer(JsonElement body);

    /// <summary>Reads a call to the node by its fields; null if it is not in a form of this gateway.</summary>
    SmsCallback? ReadCallback(Func<string, string?> field);
}

/// <summary>A form to post. Fields without a value are left out.</summary>
internal sealed record SmsRequest(string Path, (string Name, string Value) Header, Dictionary<string, string?> Fields)
{
    public override string ToString() => "request";
}

internal abstract record SmsAnswer
{
    /// <summary>The gateway has the message, and its reports will have this ID.</summary>
    public sealed record Taken(string? Id) : SmsAnswer;

    /// <summary>It has only the gateway's code, because the gateway's sentences contain the phone number.</summary>
    public sealed record Failed(MessageProblem Problem, string Code) : SmsAnswer;
}

internal static class SmsJson
{
    /// <summary>A property; undefined where it is missing, or this is not an object.</summary>
    public static JsonElement At(this JsonElement json, string name) =>
        json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var found) ? found : default;

    public static string? TextAt(this JsonElement json, string name) =>
        $"{json.At(name)}" is { Length: > 0 } text ? text : null;

    public static int? NumberAt(this JsonElement json, string name) =>
        int.TryParse(json.TextAt(name), out var number) ? number : null;
}
