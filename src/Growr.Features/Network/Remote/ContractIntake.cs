using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;

namespace Growr.Features.Network.Remote;

/// <summary>Fetches the contracts that a statement names, and again when they have gained a signature.</summary>
internal sealed class ContractIntake(RemotePapers papers, LenderCalls calls, NetworkMetrics metrics)
{
    /// <returns>False if the lender has refused one, or sent another document.</returns>
    public async Task<bool> FetchAsync(NodeVisit visit, RemoteDeal deal, Statement statement, bool isNew)
    {
        var (held, current) = (await papers.ListAsync(deal, isContract: true), statement.Current());
        foreach (var intent in statement.Intents.Where(one => one.IsSigned() || one.Id == current.Id).Reverse())
        {
            if (intent.ContractHash is not { } hash || (!isNew && held.ContainsKey(hash)))
                continue;
            var known = await papers.ContractAsync(deal, hash);
            if (known?.IsSignedAsStated(statement, intent) == true)
                continue;
            if (await AskAsync(visit, deal, intent) is { } sent
                && (sent with { Signatures = [.. known?.Signatures ?? [], .. sent.Signatures] })
                    .CheckedAgainst(statement, intent) is { } contract
                && await papers.KeepAsync(deal, hash, contract))
                continue;
            metrics.Refused("contract");
            return false;
        }
        return true;
    }

    private async Task<RemoteContract?> AskAsync(NodeVisit visit, RemoteDeal deal, StatedIntent intent)
    {
        try
        {
            return await calls.CallAsync<RemoteContract>(visit, deal.Investor, deal.OrganizationDid,
                InvestAction.GetContract, new() { ["intentId"] = intent.Id.Value });
        }
        catch (RefusedError refused) when (!refused.Refusal.Retryable)
        {
            return null;
        }
    }
}
