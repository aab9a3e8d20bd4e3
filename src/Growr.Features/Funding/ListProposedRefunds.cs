using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Funding;

/// <summary>The refunds that wait for a second admin, in all projects of your organization, oldest first.</summary>
[Named("proposedRefunds"), Needs(Act.HandleFunding)]
internal sealed record ListProposedRefunds : ListQuery<Page<ProposedRefund>>
{
    protected override async Task<Page<ProposedRefund>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        var accounts = await Task.WhenAll(
            call.Get<LoanLookup>().ProjectKeys(call.Tenant).Select(call.FindAccountAsync));
        var waiting = from account in accounts.OfType<FundingView>()
                      from refund in account.OutOfOrder ?? []
                      where refund.ConfirmedBy is null
                      select new ProposedRefund(account.ProjectKey, refund, account.FreeToLend());
        return this.PageOf(waiting, "proposed/", one => $"{one.Refund.Row.ValueDate:O}/{one.Refund.Row.Key}");
    }
}

/// <summary>A refund that waits for `confirmRefund` or `rejectRefund`.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Refund">What was entered, by whom and why.</param>
/// <param name="Available">What the project has free to lend while this refund does not count.</param>
internal sealed record ProposedRefund(ProjectKey ProjectKey, OutOfOrderRefund Refund, Money Available);
