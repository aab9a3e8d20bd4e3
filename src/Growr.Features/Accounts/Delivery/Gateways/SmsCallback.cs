namespace Growr.Features.Accounts.Delivery.Gateways;

/// <summary>What a gateway posts to the node.</summary>
internal abstract record SmsCallback
{
    /// <summary>The fields decide which gateway's form it is: a node that sends through a bridge gets them too.
    /// </summary>
    public static SmsCallback? Read(Func<string, string?> field) =>
        ISmsGateway.All.Select(gateway => gateway.ReadCallback(field)).FirstOrDefault(read => read is not null)
        ?? (field("from") is { } from && (field("text") ?? field("body")) is { } text ? new Reply(from, text) : null);

    /// <summary>A text message from a phone.</summary>
    public sealed record Reply(string From, string Text) : SmsCallback;

    /// <summary>The gateway itself has stopped or resumed messages to a phone, so the node confirms nothing.</summary>
    public sealed record Consent(string From, bool IsGiven) : SmsCallback;

    /// <summary>A message has reached its phone, or has failed with a problem.</summary>
    public sealed record Report(string Id, MessageProblem? Problem) : SmsCallback;

    /// <summary>A message is still on its way.</summary>
    public sealed record Progress : SmsCallback;

    public sealed override string ToString() => GetType().Name;
}
