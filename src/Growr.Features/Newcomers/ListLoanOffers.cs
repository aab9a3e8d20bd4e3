using System.Collections.Immutable;
using Growr.Actors.Marketplace.Watching;

namespace Growr.Features.Newcomers;

/// <summary>
/// The 50 cheapest offers for a loan, from the projects that are open to newcomers on this node and on the nodes that
/// it watches. The lowest `yearlyRate` comes first. Lenders with a conflict are left out.
/// </summary>
/// <param name="Amount">The amount of the loan. Projects that do not lend it are left out.</param>
/// <param name="Months">The time to repay it, 1 to 120 months.</param>
/// <param name="Country">Only lenders in this country: two letters of ISO 3166-1, such as KE.</param>
[Named("loanOffers"), Anyone, Costly]
internal sealed record ListLoanOffers(Money Amount, int Months, string? Country = null)
    : Query<ImmutableArray<LoanOffer>>
{
    /// <summary>For the page of one project of this node.</summary>
    internal ProjectKey? Only { get; init; }

    protected override async Task<ImmutableArray<LoanOffer>> RunAsync(Call call)
    {
        if (!Amount.IsPositive) throw RefusedError.Invalid("amount", "Write an amount above zero.");
        if (Months is < 1 or > ListedLoans.MonthsMax)
            throw RefusedError.Invalid("months", $"Choose 1 to {ListedLoans.MonthsMax} months.");
        if (Country is not null && !(Country.Length == 2 && Country.All(char.IsAsciiLetter)))
            throw RefusedError.Invalid("country", "Write the country as two letters, such as KE.");
        var lenders = (await call.Get<Market>().AllAsync(Only))
            .Where(one => Country?.Equals(one.Country, StringComparison.OrdinalIgnoreCase) != false);
        return OfferPrices.Cheapest(lenders, Amount, Months, call.Stop);
    }
}
