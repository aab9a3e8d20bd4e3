using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Imports;
using Growr.Host.Run;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals.Lending;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>The role that only reads.</summary>
public sealed class AuditorTests(LendingHouse house)
{
    private static readonly string[] OwnAccount =
    [
        "beginSecondFactor", "confirmSecondFactor", "eraseUser", "handOverInvestments", "logout", "revokeSession",
        "setReminders", "updateUser", "withdrawErasure", "changeSecret",
    ];

    /// <summary>These only read, and are commands for the sake of the audit log.</summary>
    private static readonly string[] LoggedReads = ["showMemberFile", "showRetainedFile"];

    [Fact]
    public async Task Every_command_is_refused_but_those_for_everybody_and_for_the_own_account()
    {
        var auditor = await AuditorAsync(house.Admin, "every@audit.example");
        var caller = new Caller(Role.Auditor, new(await auditor.IdAsync()), new(house.Organization), "test");
        var commands = Composition.Features.Types.Where(type => type.IsSubclassOf(typeof(UseCase)))
            .Select(UseCaseInfo.Of).Where(one => one.IsCommand && one.Access != Access.Anyone).ToList();

        foreach (var command in commands.Where(one => !OwnAccount.Concat(LoggedReads).Contains(one.Name)))
            await IsForbiddenAsync(command.Name, house.Gate.RunAsync(
                caller, command, new JsonObject(), Ids.NewRandom(), TestContext.Current.CancellationToken));
        await IsForbiddenAsync("import", house.Gate.HandleFileAsync(caller, LoanImport.Use, _ => Task.FromResult(0)));

        Assert.True(commands.Count > 180, $"{commands.Count} commands");
        var admin = $"userId: \"{await house.Admin.IdAsync()}\"";
        foreach (var change in (string[])[Change("eraseUser", admin), Change("withdrawErasure", admin),
            Change("updateUser", $"{admin}, expectedVersion: 1, changes: {{ name: \"Mallory\" }}")])
            Assert.Equal(Codes.NotFound, await auditor.CodeAsync(change));
        Assert.Equal(Codes.Forbidden, await auditor.CodeAsync(
            Change("handOverInvestments", $"organizationId: \"{house.Organization}\", password: \"any\"")));
        (await PageClient.Of(auditor).DoAsync("me", "save", "locale=sw")).Says("The settings are saved.");

        // The gate's own words, so that a use case which refuses its empty arguments does not pass.
        static async Task IsForbiddenAsync(string name, Task tried) => Assert.Matches(
            $"^{name}: Your (account can only read|role does not allow this)",
            $"{name}: {(await Record.ExceptionAsync(() => tried))?.Message}");
    }

    [Fact]
    public async Task Every_link_leads_to_a_page_without_forms_and_exports_are_open()
    {
        var desk = await LoanDesk.OpenAsync(house);
        await desk.CollectAsync("1000");
        await desk.Admin.DoAsync(desk.Loan, "waive", "charge=Principal", "amount=40", "reason=Flood");
        var auditor = await AuditorAsync(desk.Sandbox.Admin, "pages@audit.example");
        var pages = PageClient.Of(auditor);

        List<(string Place, string? Page)> found = [("office", "/office")];
        for (var next = 0; next < found.Count; next++)
        {
            var (place, page) = (found[next].Place, await pages.GetAsync(found[next].Place));
            Assert.True(page.Status == 200, $"{place}: {page.Status}");
            Assert.Empty(Regex.Matches(page.Html, "data-name=\"([^\"]+)").Select(form => form.Groups[1].Value)
                .Except(["out", "export", "upload"]).Where(_ => place != "me")
                .Select(form => $"{place} has the form {form}"));
            foreach (Match link in Regex.Matches(page.Html, "<a [^>]*href=\"(?![^\"]*lang=)([^\"#]+)"))
                if (System.Net.WebUtility.HtmlDecode(link.Groups[1].Value) is var to
                    && PortalPages.Find($"/{to.Split('?')[0]}")?.Template is { } kind and not "/me/authenticator"
                    && !found.Contains((to, kind)) && found.Count(one => one.Page == kind) < 3)
                    found.Add((to, kind));
        }

        Assert.Empty(((string[])["/office/loans/{Key}", "/office/money/book", "/office/month", "/office/reports",
            "/office/projects/{Key}/capital", "/audit", "/office/settings/approvals", "/office/money/statement"])
            .Except(found.Select(one => one.Page)));
        Assert.DoesNotContain(found, one => Regex.IsMatch(one.Page!, "/(new|apply|import|issue|correct)"));
        (await pages.GetAsync(desk.Loan)).Reads("Chebet Koech", "Flood", "1,000.00");
        (await pages.GetAsync("office/money")).Says("KES 1,000.00");
        Assert.Contains("1000.00", await FileAsync("payments.csv"));
        Assert.Contains("Your role does not allow this", await FileAsync("organization.zip"));
        foreach (var closed in (string[])["office/settings/keys", "office/money/providers"])
            Assert.Equal((closed, 403), (closed, (await pages.GetAsync(closed)).Status));
        Assert.Equal(404, (await pages.GetAsync($"office/projects/{house.Project}")).Status);

        async Task<string> FileAsync(string name)
        {
            using var answer =
                await auditor.SendAsync(null, method: HttpMethod.Get, to: new(auditor.Endpoint, $"/export/{name}"));
            return await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        }
    }

    [Fact]
    public async Task An_auditor_is_no_second_admin_and_is_listed_like_other_staff()
    {
        var office = await NewOffice.OpenAsync(house, "Audited", "STRICT");
        var invited = await office.Pages.PostAsync(
            "office/people", "invite", "type=Auditor", "name=Ida Odhiambo", "phone=ida@audit.example", "locale=en");
        var browser = new PageClient(house.Public.Endpoint);
        (await browser.DoAsync("join", "join", "contact=ida@audit.example", $"otp={invited.Code}",
            $"secret={ApiClient.Password}", $"again={ApiClient.Password}")).Says("Scan this with your authenticator");

        (await office.Pages.GetAsync("office/inbox")).Says("You are the only admin.");
        (await office.Pages.GetAsync("office/people")).Says("Ida Odhiambo");
        foreach (var (filter, count) in ((string, int)[])[("first: 9", 2), ("orderBy: NAME", 2), ("type: AUDITOR", 1),
            ("search: \"Ida\"", 1), ("contact: \"ida@audit.example\"", 1)])
        {
            var asked = $"{{ members({filter}) {{ totalCount edges {{ node {{ type }} }} }} }}";
            var list = (await office.Admin.DataAsync(asked)).GetProperty("members");
            Assert.Equal((count, count), (list.GetProperty("totalCount").GetInt32(), list.Nodes().Count()));
            Assert.Contains("AUDITOR", $"{list}", StringComparison.Ordinal);
        }

        var id = (await house.Gate.Get<UserAccounts>().FindAsync(Input.Email("ida@audit.example")))!.Tenant;
        await house.Operator.DataAsync(Change("suspendOrganization", $"id: \"{id}\", reason: \"Unpaid\""));
        Assert.Equal(307, (await browser.GetAsync("office/loans")).Status);
    }

    private async Task<ApiClient> AuditorAsync(ApiClient admin, string email)
    {
        var invited = await admin.DataAsync(
            Change("addMember", $"member: {{ type: AUDITOR, name: \"Ida\", email: \"{email}\" }}", "otp"));
        return await house.Public.SignedInAsync("registerInvited", $"""
            commandId: "join", contact: "{email}", secret: "{ApiClient.Password}",
            otp: "{LendingHouse.TextOf(invited, "addMember", "otp")}"
            """);
    }
}
