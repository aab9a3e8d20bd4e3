using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>An organization of its own on the shared node, with a project and the members of Golden/lists.</summary>
internal sealed record ImportedOffice(ApiClient Api, string Project)
{
    public const string Members = "office/people/import", Loans = "office/loans/import";

    public PageClient Admin { get; } = PageClient.Of(Api);

    public static async Task<ImportedOffice> OpenAsync(LendingHouse house, string name)
    {
        var (_, admin) = await house.OrganizationAsync(name);
        var office = new ImportedOffice(admin, await house.ProjectAsync(name, by: admin));
        await office.TakeAsync(Members, await office.Admin.UploadAsync(Members, "import", List("members")));
        return office;
    }

    /// <summary>The loans in these files are a year ahead of the shared node's calendar.</summary>
    public static string List(string name) => Regex.Replace(
        File.ReadAllText(Path.Combine(Sources.Root, "tests", "Growr.Host.Tests", "Golden", "lists", $"{name}.csv")),
        "202[67](?=-)", year => $"{int.Parse(year.Value, CultureInfo.InvariantCulture) - 1}");

    /// <summary>The cells of each row of a page's tables, with bars between them.</summary>
    public static List<string> RowsOf(PageClient.Shown page) =>
    [
        .. from row in Regex.Matches(page.Html, "(?s)<tr>.*?</tr>")
           let wide = Regex.Replace(row.Value, "(?s)<(small|span) class=\"second\".*?</t[hd]>", "</td>")
           let text = (page with { Html = Regex.Replace(wide, "</t[hd]>", "|") }).Text
           select Regex.Replace(Regex.Replace(text, @"\s+", " "), @" ?\| ?", "|").Trim(' ', '|'),
    ];

    public Task<PageClient.Shown> CheckAsync(string loans) =>
        Admin.UploadAsync(Loans, "import", loans, $"projectKey={Project}", "on=2025-12-27");

    /// <summary>Chooses the answer that has these words.</summary>
    public Task<PageClient.Shown> AnswerAsync(string place, PageClient.Shown asked, string words)
    {
        asked.Says(words);
        var chosen = Regex.Matches(asked.Html, "name=\"answer\" value=\"([^\"]*)\"[^>]*>([^<]*)")
            .Single(one => (asked with { Html = one.Groups[2].Value }).Text.Contains(words, StringComparison.Ordinal));
        return Admin.PostAsync(place, asked.Form("answer", $"answer={WebUtility.HtmlDecode(chosen.Groups[1].Value)}"));
    }

    /// <summary>Says of each open column of figures what it is, by the words of an answer.</summary>
    public Task<PageClient.Shown> ExplainAsync(string place, PageClient.Shown asked, params string[] answers)
    {
        var fields =
            from column in Regex.Matches(asked.Html, "(?s)<select name=\"(answer-([0-9]+))\".*?</select>")
            let words = answers[int.Parse(column.Groups[2].Value, CultureInfo.InvariantCulture)]
            let chosen = Regex.Match(column.Value, $"value=\"([^\"]*)\"[^>]*>[^<]*{words}")
            select $"{column.Groups[1].Value}={WebUtility.HtmlDecode(chosen.Groups[1].Value)}";
        return Admin.PostAsync(place, asked.Form("answer", [.. fields]));
    }

    public async Task<PageClient.Shown> TakeAsync(string place, PageClient.Shown preview)
    {
        var answer = await Admin.PostAsync(place, preview.Form("take"));
        return answer.Location is { } next ? await Admin.GetAsync(next) : answer;
    }

    public async Task<string> IdOfAsync(string search) => Assert.Single(Regex.Matches(
        (await Admin.GetAsync($"office/people?search={search}")).Html, "office/people/([0-9a-f-]{36})"))
        .Groups[1].Value;
}
