using Growr.Actors.Funding;
using Growr.Features.Loans;

namespace Growr.Features.Reports;

/// <summary>The funding accounts of all projects, for lists of what is unfinished.</summary>
internal static class CapitalAccounts
{
    public static async Task<List<FundingView>> OfAsync(Call call)
    {
        var projects = call.Get<LoanLookup>().ProjectKeys(call.OwnTenant);
        var accounts = await Task.WhenAll(projects.Select(project => call.Node.Funding.Find(call.Tenant, project)));
        return [.. accounts.OfType<FundingView>()];
    }

    /// <summary>The entries, reversals and refunds out of order that wait for approval.</summary>
    public static IEnumerable<FundingRow> WaitingRows(this FundingView account) =>
    [
        .. account.Waiting().Select(proposal => proposal.Row),
        .. (account.OutOfOrder ?? []).Where(refund => refund.ConfirmedBy is null).Select(refund => refund.Row),
    ];
}
