using Growr.Actors.Tenancy;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rates;

/// <summary>The exchange rates that wait for a second admin; none on a node that offers no wallets.</summary>
[Named("ratesToConfirm"), Needs(Act.MoveLoans)]
internal sealed record ListRatesToConfirm : Query<IReadOnlyList<RateProposal>>
{
    protected override async Task<IReadOnlyList<RateProposal>> RunAsync(Call call) =>
        call.Get<Wallets>().Offered is [] ? [] : await call.Get<ExchangeRates>().ProposalsAsync(call.OwnTenant);
}
