using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Features.Network.Following;

namespace Growr.Features.Network.Remote;

/// <summary>Shows an investment to its investor, with the warnings that it has earned.</summary>
internal sealed class RemoteViews(
    RemoteIntents intents, RemotePapers papers, MetLenders lenders, LenderCalls calls, FollowedBooks books)
{
    public async Task<RemoteIntentView> OfAsync(RemoteDeal deal)
    {
        var (state, lender) = (deal.State, deal.Lender);
        var text = await papers.TextAsync(deal, state.Kept?.Digest);
        var kept = text is null ? null : Statement.ReadStored(text);
        return new(
            deal.Id, lender.Did, lender.Manifest.Name, deal.NodeDid, lender.Node.Domain, deal.ProjectKey,
            kept?.ProjectName ?? deal.Row.Project, calls.KeyOf(deal.Investor, lender.Did).Did())
        {
            WaitingStep = state.Step?.Action,
            Refusal = state.Refusal is { } box ? intents.Open<Refusal>(deal.Id, box) : null,
            ContractHash = deal.ContractHash,
            Statement = text,
            Warnings = [.. await WarningsAsync(deal, kept)],
            HeardAt = deal.Row.HeardAt,
            Currency = Currency.Parse(deal.Row.Currency),
            Kept = kept,
            Latest = state.IsBehind ? await papers.StatementAsync(deal, state.Latest) : kept,
        };
    }

    private async Task<IEnumerable<string>> WarningsAsync(RemoteDeal deal, Statement? kept)
    {
        (string Code, bool Applies)[] all =
        [
            ("CONFLICT", deal.Lender.IsInConflict),
            ("BLOCKED", deal.Lender.Node.Trust == NodeTrust.Blocked),
            ("BEHIND", deal.State.IsBehind),
            ("PAY_TO_CHANGED", deal.State.HasChangedPayTo),
            ("OTHER_TERMS", deal.State.HasOtherTerms
                || (kept is not null && (kept.ExceedsContract() || await ClaimsSignatureAsync(deal, kept)))),
            ("TAKEN_BACK", kept?.Entries.Any(entry =>
                entry is { PaymentType: FundingDirection.Incoming, Status: FundingRowStatus.Reverted }) == true),
            ("BAD_ANSWER", (await lenders.FindAsync(deal.OrganizationDid, deal.Investor))!.HasBadAnswer),
        ];
        return all.Where(one => one.Applies).Select(one => one.Code).Concat(
            deal.State.Kept is { IsFunded: true } ? await books.WarningsAsync(deal.Lender.Did, deal.ProjectKey) : []);
    }

    /// <summary>
    /// Whether the lender calls a contract signed that the investor has not signed. A restored node may have forgotten
    /// the step, and then finds the signature on the contract.
    /// </summary>
    private async Task<bool> ClaimsSignatureAsync(RemoteDeal deal, Statement kept) =>
        kept.Current() is var intent && intent.IsSigned()
        && !new[] { deal.State.Step, deal.State.Agreed }.Any(step =>
            step?.Action == RemoteAction.SignContract && step.Before!.ContractHash == intent.ContractHash)
        && (await papers.ContractAsync(deal, intent.ContractHash))?.SignatureOf(kept.Investor) is null;
}
