using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The last table of a list, read through all its pages.</summary>
/// <param name="Head">The titles of its columns.</param>
/// <param name="Rows">Of all pages.</param>
/// <param name="Total">Its last row on the first page; null if it has no totals.</param>
internal sealed record ShownTable(string[] Head, List<string[]> Rows, string[]? Total)
{
    public static async Task<ShownTable> ReadAsync(PageClient person, string place)
    {
        var page = await person.GetAsync(place);
        Assert.Equal(200, page.Status);
        var table = new ShownTable(In(page, "thead").SingleOrDefault([]), [], In(page, "tfoot").SingleOrDefault());
        for (table.Rows.AddRange(In(page, "tbody")); LinkOf(page, "Next page") is { } next;)
            table.Rows.AddRange(In(page = await person.GetAsync(next), "tbody"));
        return table;
    }

    /// <summary>The cells of the rows in one part of a page's last table, as a desktop shows them.</summary>
    public static List<string[]> In(PageClient.Shown page, string part) => ImportedOffice.RowsOf(page with
    {
        Html = Regex.Match(page.Html, $"(?s)<{part}>.*?</{part}>", RegexOptions.RightToLeft).Value,
    }).ConvertAll(row => row.Split('|'));

    /// <summary>The address of the last link with this text; null if there is none.</summary>
    public static string? LinkOf(PageClient.Shown page, string text) =>
        Regex.Matches(page.Html, "<a [^>]*?href=\"([^\"]*)\"[^>]*>([^<]*)</a>")
            .Where(link => WebUtility.HtmlDecode(link.Groups[2].Value).Replace('\u00a0', ' ').EndsWith(
                text, StringComparison.Ordinal))
            .Select(link => WebUtility.HtmlDecode(link.Groups[1].Value)).LastOrDefault();

    /// <summary>The first amount in a text; zero for a dash.</summary>
    public static decimal AmountIn(string text) =>
        Regex.Match(text.Replace('−', '-'), @"-?\d[\d,]*(\.\d+)?") is { Success: true } found
            ? decimal.Parse(found.Value, CultureInfo.InvariantCulture)
            : 0;

    public List<string> Column(string title) => Rows.ConvertAll(row => row[IndexOf(title)]);

    /// <summary>Adds a column up, and asserts that its total says the same.</summary>
    public decimal SumOf(string title)
    {
        var sum = Rows.Count == 0 ? 0 : Column(title).Sum(AmountIn);
        Assert.Equal(sum, Rows.Count == 0 ? 0 : AmountIn(Total![IndexOf(title)]));
        return sum;
    }

    private int IndexOf(string title) =>
        Head.Index().Single(one => one.Item.StartsWith(title, StringComparison.Ordinal)).Index;
}
