using System.Text.Json;

namespace Growr.Features.Accounts.Delivery.Gateways;

/// <summary>Africa's Talking. It answers 201 also for a message that it refuses.</summary>
/// <remarks>Source: africastalking-node.js, lib/sms.js. Codes and reports are as integrators list them.</remarks>
internal sealed class AfricasTalkingSms : ISmsGateway
{
    public string Name => "africastalking";

    public Uri ApiOf(string account) =>
        new(account == "sandbox" ? "https://api.sandbox.africastalking.com" : "https://api.africastalking.com");

    // The address for reports is set in its dashboard.
    public SmsRequest Request(SmsSettings settings, string? from, string to, string text, string? reportsTo) =>
        new("version1/messaging", ("apiKey", settings.Token!), new()
        {
            ["username"] = settings.Account,
            ["to"] = to,
            ["message"] = text,
            ["from"] = from,
            // The sender pays, not the recipient.
            ["bulkSMSMode"] = "1",
        });

    public SmsAnswer? ReadAnswer(JsonElement body)
    {
        var data = body.At("SMSMessageData");
        if (data.At("Recipients") is not { ValueKind: JsonValueKind.Array } recipients)
            return null;
        // This is how it refuses a sender that the account does not have.
        if (recipients.GetArrayLength() == 0)
            return new SmsAnswer.Failed(MessageProblem.WrongSettings, Word(data.TextAt("Message")) ?? "no recipient");
        return recipients[0].NumberAt("statusCode") switch
        {
            null => null,
            100 or 101 or 102 => new SmsAnswer.Taken(recipients[0].TextAt("messageId")),
            { } code => new SmsAnswer.Failed(ProblemOf(code), $"{code} {Word(recipients[0].TextAt("status"))}".Trim()),
        };
    }

    public SmsCallback? ReadCallback(Func<string, string?> field)
    {
        if (field("phoneNumber") is not { } phone || field("from") is not null)
            return null;
        if (field("id") is not { } id || field("status") is not { } status)
            return field("senderId") is null ? null : new SmsCallback.Consent(phone, IsGiven: false);
        return status switch
        {
            "Success" => new SmsCallback.Report(id, null),
            "Failed" or "Rejected" => new SmsCallback.Report(id, ProblemOf(field("failureReason"))),
            "AbsentSubscriber" or "Expired" => new SmsCallback.Report(id, MessageProblem.PhoneUnreachable),
            _ => new SmsCallback.Progress(),
        };
    }

    private static MessageProblem ProblemOf(int code) => code switch
    {
        402 => MessageProblem.WrongSettings,
        403 or 404 => MessageProblem.InvalidNumber,
        405 => MessageProblem.NoCredit,
        406 or 409 => MessageProblem.Blocked,
        500 or 501 => MessageProblem.GatewayUnavailable,
        >= 400 => MessageProblem.Rejected,
        _ => MessageProblem.Unconfirmed,
    };

    // It writes both "Blacklist" and "BlackList". InsufficientCredit is the recipient's airtime, not our account.
    private static MessageProblem ProblemOf(string? reason) => reason?.ToUpperInvariant() switch
    {
        "USERINBLACKLIST" or "DONOTDISTURBREJECTION" => MessageProblem.Blocked,
        "USERDOESNOTEXIST" or "USERISINACTIVE" or "USERACCOUNTSUSPENDED" or "NOTNETWORKSUBSCRIBER" =>
            MessageProblem.InvalidNumber,
        "ABSENTSUBSCRIBER" => MessageProblem.PhoneUnreachable,
        _ => MessageProblem.Rejected,
    };

    private static string? Word(string? text) =>
        text is { Length: <= 40 } && text.All(char.IsAsciiLetter) ? text : null;
}
