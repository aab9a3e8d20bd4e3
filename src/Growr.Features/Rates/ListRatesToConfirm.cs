using Growr.Actors.Tenancy;

namespace Growr.Features.Rates;

/// <summary>The exchange rates that wait for a second admin.</summary>
[Named("ratesToConfirm"), Needs(Act.MoveLoans)]
internal sealed record ListRatesToConfirm : Query<IReadOnlyList<RateProposal>>
{
    protected override async Task<IReadOnlyList<RateProposal>> RunAsync(Call call) =>
    [
        .. (await call.Get<ExchangeRates>().RowsAsync(call.OwnTenant)).Select(row => row.Proposal(call.Now))
            .OfType<RateProposal>(),
    ];
}
