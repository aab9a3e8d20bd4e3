using Growr.Actors.Books;
using Growr.Actors.Funding;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Features.Documents;

namespace Growr.Features.Funding;

/// <summary>Finds out whether a project shares junior profit and loss by time.</summary>
internal sealed class JuniorSharing(GrowrNode node, FundedLoans funded)
{
    /// <summary>False while a junior contract of the project has a text from before that rule.</summary>
    /// <param name="tenant">The lender.</param>
    /// <param name="account">The project's.</param>
    /// <param name="replaced">An intent whose contract is being made again.</param>
    public async Task<bool> AreByTimeAsync(TenantId tenant, FundingView account, IntentId? replaced = null)
    {
        if (account.Rows.Any(one => one.Row.SharesByTime))
            return true;
        var books = node.BooksOf(tenant);
        await books.CaughtUpIfHereAsync();
        foreach (var (id, project, status) in IntentRows.All(books.Read("funding")).ToList())
            if (project == account.ProjectKey && id != replaced && Intent.OpensProject(status)
                && await node.Intents.Find(tenant, id) is { Contract.Commitment: var contract }
                && !account.IsSenior(contract.SourceId) && !PlainInvestorContract.SharesByTime(contract.TextVersion))
                return false;
        return true;
    }

    /// <summary>Under the earlier rule, a new junior contract would share results from before its money came.</summary>
    /// <exception cref="RefusedError">ILLEGAL_STATE: another contract of the project has that rule.</exception>
    public async Task RequireByTimeAsync(TenantId tenant, ProjectKey project, IntentId intent)
    {
        if (!await AreByTimeAsync(tenant, (await node.Funding.Find(tenant, project))!, intent))
            throw new RefusedError(Codes.IllegalState, "This project takes no new junior investments, because an older "
                + "contract would make you share its earlier profit and loss. Ask the lender for a new project.");
    }

    /// <summary>The loans for a new entry that shares by time; null for any other entry.</summary>
    public async Task<LoanSums?> SumsAsync(TenantId tenant, FundingView account, string? source, string? intent)
    {
        var isShared = intent is not null || account.Rows.Any(one =>
            one.Row is { Tranche: Tranche.Junior, Kind: FundingKind.Principal }
            && (one.Row.IntentId is not null || one.Row.FundingId != source));
        return source is null || account.IsSenior(source) || !isShared || !await AreByTimeAsync(tenant, account)
            ? null
            : await funded.SumsAsync(tenant, account) with { SharesByTime = true };
    }
}
