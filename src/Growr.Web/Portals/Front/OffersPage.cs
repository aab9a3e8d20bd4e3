using Growr.Features.Newcomers;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Portals.Front;

/// <summary>A page that prices the loan in its address, or else an example.</summary>
public abstract class OffersPage : PortalPage
{
    internal MarketSummary Market { get; private set; } = null!;

    internal (Money Amount, int Months) Wish { get; private set; }

    /// <summary>Null if there is nothing to price, or if the address was refused.</summary>
    internal LoanOfferSearch? Search { get; private set; }

    internal IReadOnlyList<LoanOffer>? Offers => Search?.Offers;

    internal string TypedWish => $"{(decimal)Wish.Amount.MinorUnits / Wish.Amount.Currency.MinorUnitsPerUnit}";

    internal async Task PriceAsync(ProjectKey? only)
    {
        Market = await Visit.AskAsPublicAsync(new GetMarketSummary { Only = only });
        if (Market.Examples is not [var usual, ..]) return;
        Wish = Market.Examples.FirstOrDefault(one => one.Amount.Currency.Code == Visit.Asked("currency"), usual);
        var asked = new SentForm(
            new FormCollection(new() { ["amount"] = Visit.Asked("amount"), ["months"] = Visit.Asked("months") }), T);
        await FilterAsync(async () =>
        {
            Wish = (asked["amount"] is "" ? Wish.Amount : asked.Amount("amount", Wish.Amount.Currency),
                asked["months"] is "" ? Wish.Months : asked.Number("months"));
            Search = await Visit.AskAsync(
                new SearchLoanOffers(Wish.Amount, Wish.Months, Visit.Asked("country")) { Only = only });
        });
    }
}
