using System.Text.RegularExpressions;
using static Growr.Host.Tests.Web.Portals.ShownTable;

namespace Growr.Host.Tests.Web.Portals;

internal static class TodaysRows
{
    /// <summary>Follows every figure on Today, and asserts that the rows behind it add up to it.</summary>
    /// <returns>The sums, by the labels of their figures.</returns>
    public static async Task<Dictionary<string, decimal>> AddUpAsync(PageClient person)
    {
        var (today, sums) = (await person.GetAsync("office"), new Dictionary<string, decimal>());
        foreach (Match figure in Regex.Matches(today.Html, "(?s)<div class=\"figure [^>]*>.*?</div>"))
        {
            var card = today with { Html = figure.Value };
            var label = Regex.Match(card.Html, "<a [^>]*>([^<]*)").Groups[1].Value;
            await CheckAsync(card, label, Regex.Match(card.Text, "KES [\\d,]+").Value);
            if (Regex.Match(card.Text, "(KES [\\d,]+) paid today") is { Success: true } paid)
                await CheckAsync(card, "paid today", paid.Groups[1].Value);
        }
        return sums;

        async Task CheckAsync(PageClient.Shown card, string label, string shown)
        {
            var rows = await ReadAsync(person, LinkOf(card, label)!);
            sums[label] = rows.Rows.Count == 0 ? 0 : rows.SumOf(rows.Head[^1]);
            // A headline has no cents.
            Assert.True(Math.Abs(sums[label] - AmountIn(shown)) < 1, $"{label}: {shown}, but {sums[label]} in rows");
        }
    }
}
