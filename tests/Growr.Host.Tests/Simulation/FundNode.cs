using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Network;
using Growr.Host.Tests.Features.Network;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Tests.Simulation;

/// <summary>The node of the funds, which reaches the lenders' node over loopback and has the same clock.</summary>
internal sealed class FundNode(SimulatedNode lenders) : IAsyncDisposable
{
    public static readonly NetworkSettings Network = new("test");

    public static readonly Caller Operator = new(Role.NodeOperator, new("operator"), MembershipRules.Node, "test");

    private readonly TestFolder _folder = new();
    private GrowrNode _node = null!;

    public Gate Gate => _node.Get<Gate>();

    public ApiServer? Api { get; private set; }

    public LendersDesk Desk { get; } = new(lenders);

    public async Task StartAsync()
    {
        var other = lenders.Gate.Node;
        other.Peers!.AnswerWith(Desk);
        _node = await OwnNode.StartAsync(new NodeSettings
        {
            DataFolder = _folder.Path,
            Clock = lenders.Clock,
            Log = lenders.Log,
            Http = other.Settings.Http,
        }.In(Network with { Join = [other.Address()], Trusted = [other.Did()] }));
        Api = await lenders.ServeAsync(_node);
    }

    /// <summary>Returns when the visit that the command has caused is over.</summary>
    public async Task<T> DoAsync<T>(Caller by, Command<T> command)
    {
        var answer = await Gate.DoAsync(by, Ids.NewRandom(), command);
        lenders.Accepted.Add(command.GetType());
        await IdleAsync();
        await lenders.StepsDoneAsync();
        return answer;
    }

    /// <summary>A regular visit, which also copies the public books and the funded loans.</summary>
    public Task VisitAsync() => Gate.Get<RoundJob>().VisitNowAsync(lenders.Gate.Node.Did());

    public Task IdleAsync() => _node.IdleAsync(withBooks: false);

    public async ValueTask DisposeAsync()
    {
        await (Api?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _node.DisposeAsync();
        _folder.Dispose();
    }
}
