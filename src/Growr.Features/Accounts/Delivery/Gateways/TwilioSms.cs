using System.Text;
using System.Text.Json;

namespace Growr.Features.Accounts.Delivery.Gateways;

/// <summary>Twilio's Programmable Messaging.</summary>
/// <remarks>Source: twilio.com/docs, on status callbacks, opt-outs and error codes; API 2010-04-01.</remarks>
internal sealed class TwilioSms : ISmsGateway
{
    /// <summary>The answer to its calls. It would send plain text to the phone as a reply.</summary>
    public const string EmptyTwiml = "<Response/>";

    /// <summary>After a reply of just one of these words, Twilio refuses messages of that sender to the phone.
    /// </summary>
    public static readonly string[] Stops =
        ["STOP", "STOPALL", "UNSUBSCRIBE", "CANCEL", "END", "QUIT", "REVOKE", "OPTOUT"];

    public string Name => "twilio";

    public static bool IsSid(string prefix, string? text) => text is { Length: 34 }
        && text.StartsWith(prefix, StringComparison.Ordinal) && text[2..].All(char.IsAsciiHexDigit);

    public static bool IsCaller(Func<string, string?> field) => field("MessageSid") is not null;

    public Uri ApiOf(string account) => new("https://api.twilio.com");

    public SmsRequest Request(SmsSettings settings, string? from, string to, string text, string? reportsTo)
    {
        var credentials = Convert.ToBase64String(Encoding.UTF8.GetBytes($"{settings.Account}:{settings.Token}"));
        var path = $"2010-04-01/Accounts/{settings.Account}/Messages.json";
        return new(path, ("Authorization", $"Basic {credentials}"), new()
        {
            ["To"] = to,
            ["Body"] = text,
            [IsSid("MG", from) ? "MessagingServiceSid" : "From"] = from,
            ["StatusCallback"] = reportsTo,
        });
    }

    public SmsAnswer? ReadAnswer(JsonElement body)
    {
        if (body.TextAt("sid") is { } id)
            return IsFailure(body.TextAt("status"))
                ? Failed(body.NumberAt("error_code"), MessageProblem.Rejected)
                : new SmsAnswer.Taken(id);
        // Twilio keeps adding codes, and one that concerns a single number must not count against the account.
        return body.NumberAt("status") is >= 400 and < 500 and not 429 and var status
            && body.NumberAt("code") is { } code
            ? Failed(code,
                status == 400 && Explained(code) is "" ? MessageProblem.Rejected : MessageProblem.WrongSettings)
            : null;
    }

    public SmsCallback? ReadCallback(Func<string, string?> field)
    {
        if (field("MessageSid") is not { } id)
            return null;
        if (field("MessageStatus") is { } status and not "received")
            return status == "delivered" ? new SmsCallback.Report(id, null)
                : !IsFailure(status) ? new SmsCallback.Progress()
                : new SmsCallback.Report(id, ProblemOf(field("ErrorCode")) ?? MessageProblem.Rejected);
        // OptOutType comes only from a messaging service with Advanced Opt-Out, which can have words of its own.
        var type = field("OptOutType")
            ?? (Stops.Contains(field("Body")?.Trim(), StringComparer.OrdinalIgnoreCase) ? "STOP" : null);
        return type is "STOP" or "START" && field("From") is { } from
            ? new SmsCallback.Consent(from, IsGiven: type == "START")
            : null;
    }

    private static bool IsFailure(string? status) => status is "failed" or "undelivered" or "canceled";

    private static SmsAnswer.Failed Failed(int? code, MessageProblem otherwise) =>
        new(ProblemOf($"{code}") ?? otherwise, $"error {code}{Explained(code)}".Trim());

    private static MessageProblem? ProblemOf(string? code) => code switch
    {
        "21610" or "30004" => MessageProblem.Blocked,
        "21211" or "21614" or "21635" or "30005" or "30006" => MessageProblem.InvalidNumber,
        "30003" => MessageProblem.PhoneUnreachable,
        "21612" => MessageProblem.Rejected,
        "10001" or "30002" => MessageProblem.NoCredit,
        _ => null,
    };

    /// <summary>What is wrong with the settings; empty for a code that is not known to concern them.</summary>
    private static string Explained(int? code) => code switch
    {
        20003 => ", wrong account SID or auth token",
        21408 => ", the account's geo permissions do not allow this country",
        21212 or 21267 or 21601 or 21603 or 21606 or 21607 or 21616 or 21659 or 21660 or 21661 =>
            ", the account cannot send from this sender",
        21701 or 21704 or 21705 => ", the messaging service does not exist or has no sender",
        21608 => ", a trial account sends only to verified numbers",
        21609 => ", delivery reports cannot be sent to --public-url",
        _ => "",
    };
}
