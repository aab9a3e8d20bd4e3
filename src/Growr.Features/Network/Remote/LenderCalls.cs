using System.Text;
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

    /// <summary>Takes a step, or only asks. Long statements are fetched in parts.</summary>
    /// <inheritdoc cref="NodeVisit.CallAsync"/>
    public async Task<SentStatements> StatementsAsync(
        NodeVisit visit, ActorId investor, string organizationDid, InvestAction action, JsonObject arguments,
        CommandId? command = null)
    {
        var answer = await CallAsync<SentStatements>(visit, investor, organizationDid, action, arguments, command);
        if (answer.Parts is not { Count: > 0 and <= StatementParts.CountMax } parts)
            return answer;
        var text = new StringBuilder();
        for (var number = 0; number < parts.Count; number++)
        {
            var part = await CallAsync<StatementPart>(visit, investor, organizationDid, InvestAction.Statements,
                new() { ["partOf"] = parts.Id, ["number"] = number });
            text.Append(part.Text);
        }
        return new(text.ToString().Split(StatementParts.Separator, StatementsMax));
    }

    // So many are refused anyway, and a text of separators must not become millions of strings.
    private const int StatementsMax = 100_000;
}
