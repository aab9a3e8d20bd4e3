using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Swarm;
using Growr.Features.Network;

namespace Growr.Host.Tests.Simulation;

/// <summary>Answers the funds for the lenders' node. It can let one office fall silent, or forget its newest entries.
/// </summary>
internal sealed class LendersDesk(SimulatedNode lenders) : IPeerCalls
{
    /// <summary>By the DID of the office, as the others are.</summary>
    public ConcurrentDictionary<string, Told> Last { get; } = [];

    /// <summary>The earlier answer that an office repeats; null for one that does not answer at all.</summary>
    public ConcurrentDictionary<string, CallAnswer.Value?> Instead { get; } = [];

    private PeerCalls Honest => lenders.Gate.Get<PeerCalls>();

    public async Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
    {
        if (method != "invest" || !InvestCall.TryRead((string)JsonNode.Parse(json.Span)!["call"]!, out var call))
            return await Honest.AnswerAsync(from, method, json);
        CallAnswer answer = !Instead.TryGetValue(call.Organization, out var earlier)
            ? await Honest.AnswerAsync(from, method, json)
            : earlier is not null && call.Action == InvestAction.Statements ? earlier
            : new CallAnswer.Refused(PeerCalls.NotNow);
        if (answer is CallAnswer.Value(var text) value
            && JsonNode.Parse(text.Span)!["statements"] is JsonArray and [{ } one])
            Last[call.Organization] = new(value, Statement.ReadStored((string)one!), lenders.Clock.GetUtcNow());
        return answer;
    }

    public void Dropped(IPeerLine line) => Honest.Dropped(line);

    /// <summary>What an office has told its fund.</summary>
    public sealed record Told(CallAnswer.Value Answer, Statement Statement, DateTimeOffset At);
}
