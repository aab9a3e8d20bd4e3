using System.Globalization;
using Growr.Actors.Common;

namespace Growr.Actors.Tests.Lending;

internal static class FixedRates
{
    /// <summary>Percent with exactly four decimals, as the vectors have it.</summary>
    public static string ToFixedString(this RateE4 rate) =>
        (rate.Value / 10_000m).ToString("F4", CultureInfo.InvariantCulture);
}
