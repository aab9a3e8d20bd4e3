using System.Text.Json;
using Growr.Host.Tests.Features.Loans;
using Growr.Web.Portals.Office;
using static Growr.Host.Tests.Features.Loans.LendingHouse;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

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
        var made = await Admin.PostAsync("office/projects/new", "project", "name=Boxes", "amount=90000",
            "endDate=2099-01-01", "loanMinAmount=5000", "loanMaxAmount=20000", "loanMinDuration=3", "loanMaxDuration=6",
            "periodUnit=Month", "type=Declining", "interestRate=12", "disbursementFeeRate=0", "kyc=yes",
            "community-membership=yes");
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
    public async Task A_running_project_that_checks_nothing_warns_until_its_exceptions_are_unticked()
    {
        var project = await house.ProjectAsync("Unchecked", criteria: Released);
        var (granted, _) = await ApplyAsync("+254768400003", project, isFit: false);
        var (place, edit) = ($"office/projects/{project}", $"office/projects/{project}/edit/eligibility");
        foreach (var page in (string[])[place, $"office/loans/{TextOf(granted, "data", "applyForLoan", "key")}"])
            (await Admin.GetAsync(page)).Says(Warning);
        Assert.Equal(3, CriteriaBoxes.Of(Released)!.LeftOut.Count);

        var form = await Admin.FillAsync(edit, "kinds", "kyc=yes", "community-membership=yes", "anyAge=yes");
        foreach (var _ in (int[])[1, 2])
            Assert.Equal(303, (await Admin.PostAsync(edit, form)).Status);
        Assert.DoesNotContain(Warning, (await Admin.GetAsync(place)).Text, StringComparison.Ordinal);
        var refused = $"{(await ApplyAsync("+254768400004", project, isFit: false)).Answer}";
        Assert.Contains("not in good standing", refused, StringComparison.Ordinal);
        Assert.DoesNotContain("18 years", refused, StringComparison.Ordinal);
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
