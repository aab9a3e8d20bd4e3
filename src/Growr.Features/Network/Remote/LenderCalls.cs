using System.Text.Json.Nodes;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Investing;

namespace Growr.Features.Network.Remote;

/// <summary>Calls a lender as one of our investors.</summary>
internal sealed class LenderCalls(GrowrNode node)
{
    /// <summary>An investor has another key for each lender. All of them derive from the node's secret.</summary>
    public ISigner KeyOf(ActorId investor, string organizationDid) =>
        new Ed25519Signer(node.Keys.Writer($"investor/{investor}/{organizationDid}").KeyPair);

    /// <inheritdoc cref="NodeVisit.CallAsync"/>
    public Task<T> CallAsync<T>(
        NodeVisit visit, ActorId investor, string organizationDid, InvestAction action, JsonObject arguments,
        CommandId? command = null) where T : class
    {
        var key = KeyOf(investor, organizationDid);
        var call = new InvestCall(key.Did(), organizationDid, node.Peers!.OwnKey, action, command, arguments);
        return visit.CallAsync<T>("invest", new { Call = call.Sign(key) });
    }
}

/// <summary>A lender's answer to a step or to <c>statements</c>. Nothing in it is checked yet.</summary>
internal sealed record SentStatements(IReadOnlyList<string> Statements);
