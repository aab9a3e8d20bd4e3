using System.Collections.Immutable;
using Growr.Actors.Marketplace.Watching;

namespace Growr.Features.Newcomers;

/// <summary>The same offers as `loanOffers`, with the numbers of those that it leaves out.</summary>
/// <param name="Amount">The amount of the loan. Projects that do not lend it are left out.</param>
/// <param name="Months">The time to repay it, 1 to 120 months.</param>
/// <param name="Country">Only lenders in this country: two letters of ISO 3166-1, such as KE.</param>
[Named("loanOfferSearch"), Anyone, Costly]
internal sealed record SearchLoanOffers(Money Amount, int Months, string? Country = null) : Query<LoanOfferSearch>
{
    /// <summary>For the page of one project of this node.</summary>
    internal ProjectKey? Only { get; init; }

    protected override Task<LoanOfferSearch> RunAsync(Call call) => SearchAsync(call);

    internal async Task<LoanOfferSearch> SearchAsync(Call call)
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

/// <summary>The cheapest offers for a loan, and how many were left out.</summary>
/// <param name="Offers">At most 50. The lowest `yearlyRate` comes first.</param>
/// <param name="Unlisted">Number of further offers, none of which is cheaper than these.</param>
/// <param name="Unpriced">Number of projects that were not compared, because there are too many different terms. Any
/// of them may be cheaper. A search in one country leaves out fewer.</param>
internal sealed record LoanOfferSearch(ImmutableArray<LoanOffer> Offers, int Unlisted, int Unpriced);
