using System.Net;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Benchmarks.Everything;

/// <summary>Each reader opens each page with known IDs, and follows the links to other pages, orders and filters.
/// </summary>
internal static partial class Pages
{
    private const int VariantsMax = 20;

    public static IEnumerable<string> Subjects => PortalPages.All.Select(page => page.Template);

    public static string? TemplateOf(string place) => PortalPages.Find(place.Split('?')[0])?.Template;

    public static async Task TimeAsync(TimedLender lender)
    {
        foreach (var person in TimedLender.Readers)
        {
            var places = new Queue<string>(Subjects.Select(template => Filled(template, lender)));
            var seen = new Dictionary<string, string>();
            while (places.TryDequeue(out var place))
            {
                if (TemplateOf(place) is not { } template) continue;
                var query = place.Split('?') is [_, var asked] ? $"?{asked}" : "";
                var row = $"{person} {template}{Particular().Replace(query, "")}";
                if (seen.Values.Count(one => one == template) >= VariantsMax || !lender.Timings.Wants(row)
                    || !seen.TryAdd(row, template))
                    continue;
                var page = await lender.Timings.TimeAsync(template, row, () => lender.SendAsync(person, place));
                foreach (Match link in Link().Matches(page.Text))
                    places.Enqueue($"/{WebUtility.HtmlDecode(link.Groups[1].Value).TrimStart('/')}");
            }
        }
    }

    /// <summary>The word before a value says what it is. A value that is not known leaves the page to the links.
    /// </summary>
    private static string Filled(string template, TimedLender lender) => Value().Replace(template, value =>
        ValueAfter.TryGetValue(value.Groups[1].Value, out var name) && lender.Values.TryGetValue(name, out var known)
            ? $"{value.Groups[1]}/{known}"
            : value.Value);

    private static readonly Dictionary<string, string> ValueAfter = new()
    {
        ["office/projects"] = "projectKey",
        ["impact/projects"] = "projectKey",
        ["invest/projects"] = "projectKey",
        ["my/offers"] = "projectKey",
        ["borrow"] = "projectKey",
        ["give"] = "projectKey",
        ["apply"] = "projectKey",
        ["office/loans"] = "loanKey",
        ["office/people"] = "borrowerId",
        ["node/organizations"] = "organizationId",
        ["lenders"] = "organizationId",
        ["impact"] = "country",
        ["my/loans"] = "ownLoan",
        ["my/pay"] = "ownLoan",
        ["my/plan"] = "ownLoan",
        ["my/sign"] = "ownLoan",
        ["office/sheets"] = "sheet",
        ["office/meetings"] = "sheet",
        ["contracts"] = "intentId",
        ["books"] = "book",
    };

    [GeneratedRegex(@"(\w+(?:/\w+)?)/\{\w+\}")]
    private static partial Regex Value();

    // These links would change the language, the size of the text or the role.
    [GeneratedRegex("<a [^>]*href=\"(?![^\"]*(?:lang|text|as)=)([^\"#]+)")]
    private static partial Regex Link();

    /// <summary>IDs, dates and cursors differ between the lenders.</summary>
    [GeneratedRegex(@"=[^&]*(\d[^&]*\d|[^&]{20})[^&]*")]
    private static partial Regex Particular();
}
