using System.Diagnostics.Metrics;
using System.Text.Json;

namespace Growr.Features.Accounts.Delivery;

/// <summary>Counts what becomes of text messages.</summary>
internal sealed class SmsMetrics
{
    private readonly Counter<long> _sent, _failed;

    public SmsMetrics(IMeterFactory meters)
    {
        Meter = meters.Create("Growr.Sms");
        _sent = Meter.CreateCounter<long>("growr.sms.sent", description: "Text messages that the gateway has taken.");
        _failed = Meter.CreateCounter<long>(
            "growr.sms.failed", description: "Failed tries and failed deliveries of text messages, by reason.");
        // An alarm sees the first increase only if there was a value before.
        _sent.Add(0);
        foreach (var problem in Enum.GetValues<MessageProblem>().Except([MessageProblem.OverQuota]))
            _failed.Add(0, Reason(problem));
    }

    public Meter Meter { get; }

    /// <summary>What has kept every message back since the gateway last took one.</summary>
    public MessageProblem? Refusal { get; private set; }

    /// <param name="problem">Null for a message that the gateway has taken.</param>
    public void Count(MessageProblem? problem)
    {
        if (problem is null or MessageProblem.NoCredit or MessageProblem.WrongSettings)
            Refusal = problem;
        if (problem is { } known)
            _failed.Add(1, Reason(known));
        else
            _sent.Add(1);
    }

    private static KeyValuePair<string, object?> Reason(MessageProblem problem) =>
        new("reason", JsonNamingPolicy.SnakeCaseLower.ConvertName($"{problem}"));
}
