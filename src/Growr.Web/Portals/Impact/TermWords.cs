using Growr.Actors.Funding;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Impact;

/// <summary>The due dates of senior capital in one sentence.</summary>
internal static class TermWords
{
    public static string Sentence(this Words T, SeniorTerms terms)
    {
        var days = terms.Days;
        var last = days[^1].On;
        var parts = days.Count(day => !day.PrincipalPercent.IsZero);
        var isMonthly = days.Zip(days.Skip(1), (one, next) => next.On.DayNumber - one.On.DayNumber)
            .All(gap => gap is >= 28 and <= 31);
        return (days.Length, isMonthly, parts) switch
        {
            (1, _, _) => T["Yield and capital are due on {0}.", last],
            (_, true, 1) => T["Yield is due monthly, and the capital on {0}.", last],
            (_, true, _) => T["Yield is due monthly, and the capital in {0} parts until {1}.", parts, last],
            (var dates, _, 1) => T["Yield is due on {0} dates, and the capital on {1}.", dates, last],
            (var dates, _, _) =>
                T["Yield is due on {0} dates, and the capital in {1} parts until {2}.", dates, parts, last],
        };
    }
}
