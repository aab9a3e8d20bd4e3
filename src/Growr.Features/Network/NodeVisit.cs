using System.Text.Json;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;

namespace Growr.Features.Network;

/// <summary>A connection that we have dialled, to a node that has proven who it is.</summary>
/// <param name="Node">The node, with its newest manifest.</param>
/// <param name="Line">The connection.</param>
/// <param name="Stop">Ends the visit.</param>
internal sealed record NodeVisit(KnownNode Node, IPeerLine Line, CancellationToken Stop)
{
    public NetworkMetrics? Metrics { get; init; }

    /// <inheritdoc cref="PeerLines.CallAsync"/>
    public Task<T> CallAsync<T>(string method, object request) where T : class =>
        Line.CallAsync<T>(method, request, Metrics, Stop);
}

internal static class PeerLines
{
    /// <summary>Calls a method with records as <see cref="PeerJson"/> writes and reads them.</summary>
    /// <exception cref="RefusedError">The peer refuses. The message is a stranger's text.</exception>
    /// <exception cref="PeerLostException">The peer is gone, lacks the method, or answers in another form.</exception>
    public static async Task<T> CallAsync<T>(
        this IPeerLine line, string method, object request, NetworkMetrics? metrics, CancellationToken stop)
        where T : class
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(request, PeerJson.WithoutNulls);
        var answer = await line.CallAsync(method, json, stop);
        for (var tries = 0; tries < RepeatsMax && answer is CallAnswer.Refused({ Code: Codes.RateLimited }); tries++)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), stop);
            answer = await line.CallAsync(method, json, stop);
        }

        if (answer is CallAnswer.Refused(var refusal)) throw new RefusedError(Cleaned(refusal));
        if (answer is CallAnswer.Value(var text) && StrictJson.TryParse(text.Span, text.Length, out var parsed)
            && PeerJson.TryRead<T>(parsed, out var value))
            return value;
        metrics?.Refused("answer");
        throw new PeerLostException($"The node gave no readable answer to {method}.");
    }

    private static Refusal Cleaned(Refusal refusal)
    {
        var code = Ids.IsValid(refusal.Code) ? refusal.Code : Codes.Internal;
        return new(code, TypedText.OneLine(string.Concat(refusal.Message.EnumerateRunes().Take(MessageCharsMax))))
        {
            Field = Ids.IsValid(refusal.Field) ? refusal.Field : null,
            Retryable = code is Codes.Timeout or Codes.RateLimited or Codes.Internal,
        };
    }

    private const int RepeatsMax = 2;
    private const int MessageCharsMax = 500;
}
