using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Funding;

/// <summary>The entries of capital that wait for `confirmFunding` or `rejectFunding`, oldest first.</summary>
[Named("proposedFunding"), Needs(Act.HandleFunding)]
internal sealed record ListProposedFunding : ListQuery<Page<ProposedEntry>>
{
    protected override async Task<Page<ProposedEntry>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        var accounts = await Task.WhenAll(
            call.Get<LoanLookup>().ProjectKeys(call.Tenant).Select(call.FindAccountAsync));
        return this.PageOf(accounts.OfType<FundingView>().SelectMany(ProposedEntries.Waiting).Select(call.Opened),
            "proposed/", one => $"{one.ProposedAt.UtcTicks:D20}/{one.Row.Key}");
    }
}
