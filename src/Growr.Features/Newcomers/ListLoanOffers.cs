using System.Collections.Immutable;

namespace Growr.Features.Newcomers;

/// <summary>
/// The 50 cheapest offers for a loan, from the projects that are open to newcomers on this node and on the nodes that
/// it watches. The lowest `yearlyRate` comes first. Lenders with a conflict are left out. In a large network, not all
/// projects are compared; `loanOfferSearch` reports how many.
/// </summary>
/// <param name="Amount">The amount of the loan. Projects that do not lend it are left out.</param>
/// <param name="Months">The time to repay it, 1 to 120 months.</param>
/// <param name="Country">Only lenders in this country: two letters of ISO 3166-1, such as KE.</param>
[Named("loanOffers"), Anyone, Costly]
internal sealed record ListLoanOffers(Money Amount, int Months, string? Country = null)
    : Query<ImmutableArray<LoanOffer>>
{
    protected override async Task<ImmutableArray<LoanOffer>> RunAsync(Call call) =>
        (await new SearchLoanOffers(Amount, Months, Country).SearchAsync(call)).Offers;
}
