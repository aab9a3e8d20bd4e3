using Growr.Features.Core.Wording;
using Growr.Features.Rails.Paying;

namespace Growr.Web.Portals;

/// <summary>What the pages for paying from a wallet share.</summary>
internal static class PayingWords
{
    /// <summary>With its zone, since the payer can be anywhere.</summary>
    public static string Moment(Words T, DateTimeOffset at, string zone)
    {
        var local = TimeZoneInfo.ConvertTimeBySystemTimeZoneId(at, zone);
        return $"{T.Of(DateOnly.FromDateTime(local.Date))}, {local:HH:mm}\u00a0UTC{local:zzz}".Replace("+00:00", "");
    }

    /// <summary>Changes whenever a part that follows the node must be drawn again.</summary>
    public static string StateOf(PayQuote? quote, IEnumerable<SeenPayment>? payments) => string.Join(' ',
        [$"{quote?.PayTo.Until:O}", quote?.PayTo.Units, quote?.PayTo.Token, quote?.Network,
            .. (payments ?? []).Select(one => $"{one.State}{one.Confirmations}")]);

    /// <summary>Milliseconds between two looks. Payers are on mobile data, and a block takes minutes.</summary>
    public static int PauseOf(PayQuote? quote, IEnumerable<SeenPayment>? payments) =>
        quote is not null ? 3_000 : payments?.Any(one => one.State == SeenState.Seen) == true ? 10_000 : 60_000;
}
