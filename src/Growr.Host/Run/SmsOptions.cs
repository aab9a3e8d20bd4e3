using System.CommandLine;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Delivery.Gateways;
using Growr.Host.Cli;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Run;

/// <summary>The gateway for text messages, as arguments of <c>growr run</c> and <c>growr sms test</c>.</summary>
internal static class SmsOptions
{
    public const string TokenVariable = "GROWR_SMS_TOKEN";

    public static void AddTo(Command command)
    {
        Add(Gateway, "GATEWAY", $"The gateway for text messages: {Forms}, or a URL that takes JSON by POST (https, or "
            + $"http on loopback). Its key or token is read from {TokenVariable}.");
        Add(From, "SENDER", "With a named gateway: the number, short code, sender ID or messaging service that sends.");
        Add(CodesFrom, "SENDER", "With a named gateway: another sender for codes, so that they still come after STOP.");
        Add(Api, "URL", "With a named gateway: another address of its API, such as that of a region.");
        Add(Replies, "SECRET", "With --sms: the gateway posts replies, opt-outs and delivery reports to /sms/SECRET. "
            + "Give it only as GROWR_SMS_REPLIES.");

        void Add(string name, string value, string description) =>
            command.Options.Add(new Option<string?>(name) { HelpName = value, Description = description });
    }

    /// <summary>Null without a gateway.</summary>
    /// <exception cref="UserError">It cannot be used. No value is repeated, as it may be a misplaced key.</exception>
    public static SmsSettings? Read(ParseResult arguments) =>
        Read(name => OptionVariables.ValueOf(arguments, name), () => SecretVariable.Read(TokenVariable));

    internal static SmsSettings? Read(Func<string, string?> option, Func<string?> token)
    {
        var parts = option(Gateway)?.Split(':', 2);
        var gateway = Array.Find(
            ISmsGateway.All, one => one.Name.Equals(parts?[0], StringComparison.OrdinalIgnoreCase));
        if (gateway is null && (option(From) ?? option(CodesFrom) ?? option(Api)) is not null)
            throw Wrong($"{From}, {CodesFrom} and {Api} work only with a named gateway. Write --sms {Forms}.");
        if (parts is null)
            return option(Replies) is null ? null : throw NoGateway;
        var settings = gateway is not null ? Named(gateway, parts.ElementAtOrDefault(1) ?? "", option, token())
            : SafeUrl(option(Gateway)) is { } url ? new SmsSettings(url, token())
            : throw Wrong($"--sms does not name a gateway that messages can be sent to safely. Write {Forms}, an https "
                + "address such as https://sms.example.org/send, or http on loopback.");
        return settings with
        {
            ReplySecret = option(Replies) is { } secret ? AddressSecret.Checked(secret, Replies) : null,
        };
    }

    public static UserError NoGateway =>
        Wrong($"--sms-only-codes and {Replies} work only with --sms. Add the gateway, such as --sms {Forms}.");

    /// <summary>What works, but probably not as the operator expects.</summary>
    public static IEnumerable<string> Warnings(SmsSettings? settings, string publicUrl)
    {
        if (settings?.Gateway is not TwilioSms)
            yield break;
        if (settings.SendsNews && (settings.CodesFrom ?? settings.From) == settings.From)
            yield return "After a reply of STOP, Twilio also blocks that borrower's codes for signing in and for cash. "
                + $"Give codes another sender with {CodesFrom}.";
        if (settings.ReplySecret is not null && settings.ReportsTo(publicUrl) is null)
            yield return "Twilio cannot send delivery reports to this node. Set --public-url to its https address on "
                + "the internet.";
    }

    private static SmsSettings Named(ISmsGateway gateway, string account, Func<string, string?> option, string? token)
    {
        if (gateway is TwilioSms ? !TwilioSms.IsSid("AC", account) : account.Length == 0)
            throw Wrong($"--sms needs your account with the gateway. Write {Forms}; an account SID begins with AC and "
                + "has 34 characters.");
        if (token is not { Length: > 0 } || token.AsSpan().ContainsAnyExceptInRange('!', '~'))
            throw Wrong($"--sms {gateway.Name} needs the account's API key or auth token. Put it into {TokenVariable}, "
                + "without spaces.");
        if (gateway is TwilioSms && option(From) is null)
            throw Wrong($"Twilio needs a sender. Add {From} with a number, a sender ID or a messaging service's SID.");
        var api = option(Api) is not { } given ? gateway.ApiOf(account)
            : SafeUrl(given) ?? throw Wrong($"{Api} needs an https address, or http on loopback.");
        return new(api, token)
        {
            Gateway = gateway,
            Account = account,
            From = option(From),
            CodesFrom = option(CodesFrom),
        };
    }

    /// <summary>Null unless secrets can be sent there.</summary>
    internal static Uri? SafeUrl(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.UserInfo.Length == 0
        && (url.Scheme == "https" || (url.Scheme == "http" && url.IsLoopback)) ? url : null;

    private static UserError Wrong(string message) => new(message, UserError.Usage);

    public const string Forms = "africastalking:USERNAME or twilio:ACCOUNT_SID";

    private const string Gateway = "--sms", From = "--sms-from", CodesFrom = "--sms-codes-from", Api = "--sms-api",
        Replies = "--sms-replies";
}
