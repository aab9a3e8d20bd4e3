using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Akka.Actor;
using Growr.Actors.Marketplace;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Features.Network.Gossip;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Network;

/// <summary>The way in for other nodes: it turns a call into a <see cref="PeerCall{TAnswer}"/> for the gate.</summary>
internal sealed class PeerCalls(
    Gate gate, OwnNetwork network, OwnManifest manifest, NodeStandings standings, NetworkMetrics metrics,
    ILogger<PeerCalls> log)
    : IPeerCalls, IHostedService, IDisposable
{
    public const int CallsPerSecondMax = 20;

    public static readonly Refusal NotNow =
        new(Codes.Timeout, "This node cannot answer now. Try again later.") { Retryable = true };

    private readonly RateLimit _hosts = new(network.IsOn ? CallsPerSecondMax : 0);
    private readonly ConditionalWeakTable<IPeerLine, Caller> _callers = [];
    private Dictionary<string, UseCaseInfo> _methods = [];
    private volatile bool _isStopped;

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (!network.IsOn) return;
        _methods = gate.Node.Features.Types.Where(type => type.IsDefined(typeof(ForPeersAttribute), inherit: true))
            .Select(UseCaseInfo.Of).ToDictionary(method => method.Name);
        await manifest.BeginAsync();
        if (network.VisitsHere) await standings.ReviewAsync();
        gate.Node.Peers!.AnswerWith(this);
        if (!network.Settings.IsUnlisted) gate.Node.Peers.Announce(NodeManifest.TopicOf(network.Settings.Name));
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        _isStopped = true;
        gate.Node.Peers?.AnswerWith(null);
        return Task.CompletedTask;
    }

    public async Task<CallAnswer> AnswerAsync(IPeerLine from, string method, ReadOnlyMemory<byte> json)
    {
        try
        {
            return _isStopped || gate.Node.Settings.Clock.IsInDoubt
                ? new CallAnswer.Refused(NotNow)
                : await RunAsync(from, method, json);
        }
        catch (RefusedError refused)
        {
            return new CallAnswer.Refused(refused.Refusal);
        }
        catch (Exception fault) when (_isStopped || fault
            is AskTimeoutException or StorageException or OperationCanceledException or PeerLostException)
        {
            return new CallAnswer.Refused(NotNow);
        }
        catch (Exception fault)     // the edge: a fault of ours costs this call, and tells the peer nothing
        {
            log.LogWarning(fault, "The call {Method} of another node failed", method);
            return new CallAnswer.Refused(NotNow with { Code = Codes.Internal });
        }
    }

    public void Dropped(IPeerLine line) => metrics.Refused("connection");

    public void Dispose() => _hosts.Dispose();

    private async Task<CallAnswer> RunAsync(IPeerLine from, string name, ReadOnlyMemory<byte> json)
    {
        var caller = _callers.GetValue(from, CallerOn);
        if (caller.From is { } host && !_hosts.TryTake(host))
            return Counted(new CallAnswer.Refused(NotNow with { Code = Codes.RateLimited }));
        if (!_methods.TryGetValue(name, out var method)) return Counted(new CallAnswer.UnknownMethod());
        if (!StrictJson.TryParse(json.Span, json.Length, out var request)) return Counted(new CallAnswer.NotDecoded());

        metrics.Called(method.Name);
        var answer = await Read(method, request).EnterAsync(gate, caller, commandId: null, from.Closed);
        return new CallAnswer.Value(JsonSerializer.SerializeToUtf8Bytes(answer, PeerJson.Options));
    }

    private UseCase Read(UseCaseInfo method, JsonElement request)
    {
        try
        {
            return (UseCase?)request.Deserialize(method.Type, PeerJson.Options) ?? throw new JsonException();
        }
        catch (JsonException wrong)
        {
            metrics.Refused("call");
            throw RefusedError.Invalid(wrong.Path is { Length: > 2 } path ? path[2..] : method.Name,
                "This value cannot be read. See the description of its type.");
        }
    }

    private CallAnswer Counted(CallAnswer refusal)
    {
        metrics.Refused("call");
        return refusal;
    }

    private static Caller CallerOn(IPeerLine line)
    {
        var host = IPAddress.IsLoopback(line.Endpoint.Address) ? null : HostAddress.BlockOf(line.Endpoint.Address, 32);
        return Caller.Public with { Role = Role.Peer, From = host, Peer = new CallingPeer(line, host) };
    }
}
