using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Features.Documents;

namespace Growr.Features.Funding;

/// <summary>Finds out whether a project shares junior profit and loss by time, and what there is to share.</summary>
internal sealed class JuniorResults(GrowrNode node, FundedLoans funded)
{
    /// <summary>False while a junior contract of the project has a text from before that rule.</summary>
    /// <param name="tenant">The lender.</param>
    /// <param name="account">The project's.</param>
    /// <param name="replaced">An intent whose contract is being made again.</param>
    public async Task<bool> AreByTimeAsync(TenantId tenant, FundingView account, IntentId? replaced = null)
    {
        if (account.Rows.Any(one => one.Row.JuniorResult is not null))
            return true;
        var books = node.BooksOf(tenant);
        await books.CaughtUpIfHereAsync();
        foreach (var (id, project, status) in IntentRows.All(books.Read("funding")).ToList())
            if (project == account.ProjectKey && id != replaced && Intent.OpensProject(status)
                && await node.Intents.Find(tenant, id) is { Contract.Commitment: var contract }
                && !account.IsSenior(contract.SourceId) && !PlainInvestorContract.SharesByTime(contract.TextVersion))
                return false;
        return node.Release.TryRequire(Releases.Fourth);
    }

    /// <summary>The loans with the junior result, for a new entry; null if that entry needs no result.</summary>
    public async Task<LoanSums?> SumsAsync(TenantId tenant, FundingView account, string? source, string? intent)
    {
        var isShared = intent is not null || account.Rows.Any(one =>
            one.Row is { Tranche: Tranche.Junior, Kind: FundingKind.Principal }
            && (one.Row.IntentId is not null || one.Row.FundingId != source));
        if (source is null || account.IsSenior(source) || !isShared || !await AreByTimeAsync(tenant, account))
            return null;
        // A repayment between the two readings would count as cash and as lent, or as neither.
        for (var tries = 0; tries < TriesMax; tries++)
        {
            var (loans, before) = (await funded.SumsAsync(tenant, account), account.Version);
            account = (await node.Funding.Find(tenant, account.ProjectKey))!;
            if (account.Version == before)
                return loans with { Junior = JuniorResult.Of(account, loans) };
        }
        throw new RefusedError(new Refusal(Codes.Timeout, "There was no answer in time. Send the same request again.")
        {
            Retryable = true,
        });
    }

    private const int TriesMax = 20;
}
