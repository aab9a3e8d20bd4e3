using Growr.Features.Core.Wording;

namespace Growr.Web.Portals;

/// <summary>Exchange rates as pages show them.</summary>
internal static class RateWords
{
    public static string Pair(Words T, string token, Currency currency) =>
        ExchangeRate.BaseOf(token) == TokenAmount.Bitcoin
            ? T["One bitcoin in {0}", currency.Code]
            : T["One dollar token in {0}", currency.Code];

    /// <summary>With grouped digits. What admins typed keeps all decimals, since the second one repeats them.</summary>
    public static string Price(Words T, ExchangeRate rate) =>
        rate.WorthRoundingDown(TokenAmount.Of(rate.Token, 1, 0)) is { } price
        && (rate.Sources != ExchangeRate.ByAdmins || price.Exact() == rate.Price() * rate.Currency.MinorUnitsPerUnit)
            ? T.Of(price)
            : $"{rate.Value}\u00a0{rate.Currency.Code}";
}
