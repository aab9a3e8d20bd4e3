using System.Net;
using System.Text.RegularExpressions;
using Growr.Actors.Projects;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Loans.LendingHouse;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>An organization of its own on the shared node, whose admin works in the pages.</summary>
internal sealed partial class NewOffice(LendingHouse house, string id, ApiClient admin)
{
    public const string Making = "office/projects/new";

    public static readonly string[] Goats =
    [
        "name=Goats", "amount=500000", "loanMinAmount=1000", "loanMaxAmount=20000", "interestRate=12", "kyc=",
        "community-membership=yes",
    ];

    public ApiClient Admin => admin;

    public PageClient Pages { get; } = PageClient.Of(admin);

    public static async Task<NewOffice> OpenAsync(LendingHouse house, string name, string policy = "SOLE")
    {
        var (id, admin) = await house.OrganizationAsync(name, policy: policy);
        return new(house, id, admin);
    }

    /// <summary>A form with all that a browser would send: also the values that its fields begin with.</summary>
    public static Dictionary<string, string> Whole(PageClient.Shown page, string name, params string[] fields)
    {
        var form = page.Form(name, fields);
        var html = page.Html.Split($"data-name=\"{form["form"]}\"")[1].Split("</form>")[0];
        foreach (var field in Prefilled().Matches(html).Select(match => match.Groups))
            form.TryAdd(field["name"].Value, WebUtility.HtmlDecode(field["value"].Value));
        return form;
    }

    public async Task<PageClient.Shown> SendAsync(string place, string name, params string[] fields) =>
        await Pages.PostAsync(place, Whole(await Pages.GetAsync(place), name, fields));

    public async Task<PageClient.Shown> DoAsync(string place, string name, params string[] fields) =>
        await Pages.GetAsync(PlaceAfter(await SendAsync(place, name, fields)));

    /// <returns>The address of its page.</returns>
    public async Task<string> ProjectAsync(params string[] fields) =>
        PlaceAfter(await SendAsync(Making, "project", [.. Goats, .. fields]));

    public async Task<ProjectView> StoredAsync(string project) =>
        (await house.Node.Projects.Find(new(id), new(KeyOf(project))))!;

    public async Task AdmitAsync(ApiClient borrower) => await admin.DataAsync(Change("issueVC", $$"""
        credential: { category: "community-membership", borrowerId: "{{await borrower.IdAsync()}}", claims: {
          organization_did: "did:web:a.example", role: "MEMBER", member_since: "2021-05-20", standing: "GOOD" } }
        """));

    /// <summary>A loan of 20,000 whose payout in cash waits for a second person.</summary>
    public async Task<(string Loan, string Payout)> OrderAsync(ApiClient borrower, string project)
    {
        var application = await house.KeptApplicationAsync(borrower, KeyOf(project));
        var applied = await borrower.DataAsync(Apply, new { id = house.NewCommand(), application });
        var loan = TextOf(applied, "applyForLoan", "key");
        await admin.DataAsync(Change("approveLoan", $"key: \"{loan}\""));
        await house.AgreedAsync(borrower, loan);
        var ordered = await admin.DataAsync(Change("addDisbursement", $"loanKey: \"{loan}\"", "key"));
        return (loan, TextOf(ordered, "addDisbursement", "key"));
    }

    public static async Task HandOverAsync(ApiClient by, ApiClient borrower, string payout) => await by.DataAsync(
        Change("confirmDisbursement", $"key: \"{payout}\", code: \"{await CodeAsync(borrower, payout)}\""));

    public static string KeyOf(string place) => place.Split('/')[^1];

    public static void Lacks(PageClient.Shown page, string text)
    {
        Assert.True(page.Status is 200 or 422, $"{page.Status}");
        Assert.DoesNotContain(text, page.Text, StringComparison.Ordinal);
    }

    private static string PlaceAfter(PageClient.Shown sent)
    {
        Assert.True(sent.Status == 303, sent.Text);
        return sent.Location!;
    }

    [GeneratedRegex("""
        <input\ name="(?<name>[^"]+)"[^>]*\ value="(?<value>[^"]*)"
        | type="checkbox"\ name="(?<name>[^"]+)"\ value="(?<value>yes)"\ checked
        | <select\ name="(?<name>[^"]+)"(
            ((?!</select>).)*?<option\ value(="(?<value>[^"]*)")?\ selected | [^>]*>\s*<option\ value="(?<value>[^"]*)")
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.Singleline)]
    private static partial Regex Prefilled();
}
