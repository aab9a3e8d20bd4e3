using System.Text.Json;
using Growr.Host.Tests.Features.Loans;
using static Growr.Host.Tests.Features.Loans.LendingHouse;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;
using static Growr.Host.Tests.Web.Portals.NewOffice;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Criteria that are chosen with boxes.</summary>
public sealed class CriteriaPageTests(LendingHouse house)
{
    private const string Warning = "This project checks nothing that credentials say";

    /// <summary>As the boxes of release 1.1.0 wrote them.</summary>
    private const string Released = """
        {"version":1,"credentials":[{"id":"kyc","categories":["kyc"],"minIssuerLevel":"SELF"},
        {"id":"community_membership","categories":["community-membership"],"minIssuerLevel":"SELF"}],
        "rule":{"==":[1,1]}}
        """;

    private PageClient Admin { get; } = PageClient.Of(house.Admin);

    [Fact]
    public async Task The_boxes_demand_an_adult_a_clear_list_and_good_standing_and_the_approver_sees_each()
    {
        var made = await Admin.PostAsync(
            Making, Whole(await Admin.GetAsync(Making), "project", [.. Goats, "kyc=yes"]));
        var place = made.Location!.Split('?')[0];
        await Admin.PostAsync(place, "activate");
        var project = place.Split('/')[^1];
        Assert.DoesNotContain(Warning, (await Admin.GetAsync(place)).Text, StringComparison.Ordinal);

        var (refused, result) = await ApplyAsync("+254768400001", project, isFit: false);
        Assert.All(["at least 18 years old", "sanctions lists", "not in good standing"],
            words => Assert.Contains(words, $"{refused}", StringComparison.Ordinal));
        var checks = await house.Admin.DataAsync(
            $$"""{ explain(resultId: "{{result}}") { checks { words isPassed } } }""");
        string[] usual =
        [
            "The borrower is at least 18 years old.", "The borrower is not on a sanctions list.",
            "The borrower is a member in good standing.",
        ];
        Assert.Equal(usual, checks.GetProperty("explain").GetProperty("checks").EnumerateArray()
            .Where(one => !one.GetProperty("isPassed").GetBoolean()).Select(one => TextOf(one, "words")));

        var (granted, _) = await ApplyAsync("+254768400002", project, isFit: true);
        var page = await Admin.GetAsync($"office/loans/{TextOf(granted, "data", "applyForLoan", "key")}");
        Assert.All([.. usual, "No credential is revoked or suspended.", "Checked"], page.Says);
        Assert.DoesNotContain("Not proven", page.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_running_project_that_checks_nothing_warns_until_a_check_is_ticked()
    {
        var project = await house.ProjectAsync("Unchecked", criteria: Released);
        var (granted, _) = await ApplyAsync("+254768400003", project, isFit: false);
        var (place, edit) = ($"office/projects/{project}", $"office/projects/{project}/edit/eligibility");
        foreach (var page in (string[])[place, $"office/loans/{TextOf(granted, "data", "applyForLoan", "key")}"])
            (await Admin.GetAsync(page)).Says(Warning);

        var form = Whole(await Admin.GetAsync(edit), "kinds", "goodStanding=yes");
        foreach (var _ in (int[])[1, 2])
            Assert.Equal(303, (await Admin.PostAsync(edit, form)).Status);
        Assert.DoesNotContain(Warning, (await Admin.GetAsync(place)).Text, StringComparison.Ordinal);
        var refused = $"{(await ApplyAsync("+254768400004", project, isFit: false)).Answer}";
        Assert.Contains("not in good standing", refused, StringComparison.Ordinal);
        Assert.DoesNotContain("18 years", refused, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rules_of_the_API_are_shown_in_words_and_go_only_when_they_are_removed()
    {
        const string rule = "The amount of the loan is less than 9000 or “Membership: Standing” is not Probation.";
        var project = await house.ProjectAsync("Written", criteria: CriteriaEditTests.Written);
        var edit = $"office/projects/{project}/edit/eligibility";
        Assert.Equal(303, (await SaveAsync()).Status);
        Assert.Equal(CriteriaEditTests.Written,
            (await house.Node.Projects.Find(new(house.Organization), new(project)))!.Offer.EligibilityCriteria);
        (await SaveAsync("community-membership=")).Says("needs a credential that is not ticked");
        (await SaveAsync("maxAge=20")).Says("Write 21 or more.");
        Assert.Equal(303, (await SaveAsync("memberMonths=6")).Status);
        var shown = await Admin.GetAsync(edit);
        Assert.All([rule, "is Enhanced: 10 % interest a year.", "“Role” is one of Member.", "Given name"], shown.Says);
        Lacks(shown, "{");

        var (granted, _) = await ApplyAsync("+254768400005", project, isFit: true);
        await SaveAsync($"remove-{shown.Html.Split("name=\"remove-")[1].Split('"')[0]}=yes");
        Lacks(await Admin.GetAsync(edit), rule);
        var approval = await Admin.GetAsync($"office/loans/{TextOf(granted, "data", "applyForLoan", "key")}");
        Assert.All([rule, "at least 21 years old.", "a member for at least 6 months."], approval.Says);

        async Task<PageClient.Shown> SaveAsync(params string[] fields) =>
            await Admin.PostAsync(edit, Whole(await Admin.GetAsync(edit), "kinds", fields));
    }

    private async Task<(JsonElement Answer, string Result)> ApplyAsync(
        string phone, string project, bool isFit)
    {
        var borrower = await house.MemberAsync("BORROWER", phone);
        var id = await borrower.IdAsync();
        await house.IssueAsync("kyc", id, new
        {
            given_name = $"Boxes {phone}",
            family_name = "Demo",
            birthdate = isFit ? "1990-04-02" : "2012-04-02",
            kyc_level = "STANDARD",
            aml_clear = isFit,
            checked_at = "2025-09-01",
        });
        await house.IssueAsync("community-membership", id, new
        {
            organization_did = "did:web:coop.example.org",
            role = "MEMBER",
            member_since = "2021-05-20",
            standing = isFit ? "GOOD" : "SUSPENDED",
        });
        var application = await house.KeptApplicationAsync(borrower, project);
        return (await borrower.AskAsync(Apply, new { id = house.NewCommand(), application }),
            TextOf(JsonSerializer.SerializeToElement(application), "requestId"));
    }
}
