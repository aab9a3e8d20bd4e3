using System.Text.Json;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Web.Portals.Office;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Credentials, as an office types them.</summary>
public sealed class IssuePageTests(LendingHouse house)
{
    private static readonly string[] Checked =
    [
        "given_name=Rose", "family_name=Auma", "birthdate=2006-05-01", "kyc_level=BASIC", "aml_clear=true",
        "member_since=2024-01-31", "role=MEMBER", "standing=GOOD",
    ];

    private PageClient Admin => field ??= PageClient.Of(house.Admin);

    [Fact]
    public async Task One_form_issues_identity_and_membership_or_marks_each_wrong_field()
    {
        var (rose, page) = await BorrowerAsync("+254714910001");
        var wrong = await Admin.PostAsync($"{page}/issue", "issue", [.. Checked, "address.country=Kenja", "standing="]);
        Assert.All(["Write the name of a country, such as Kenya.", "This is needed."], wrong.Says);
        Assert.DoesNotContain("Hash of", wrong.Text, StringComparison.Ordinal);
        Assert.Equal(["standing", "address.country"],
            Regex.Matches(wrong.Html, "name=\"([^\"]+)\"[^>]*aria-invalid").Select(one => one.Groups[1].Value));
        await Admin.PostAsync($"{page}/issue", "issue", [.. Checked, "standing="]);
        Assert.Empty(await HeldAsync(rose));

        var form = await Admin.FillAsync($"{page}/issue", "issue", [.. Checked, "address.country=kenya"]);
        await Admin.PostAsync($"{page}/issue", form);
        Assert.Equal(303, (await Admin.PostAsync($"{page}/issue", form)).Status);
        var held = await HeldAsync(rose);
        Assert.Equal("KE", TextOf(held["kyc"], "address", "country"));
        var ages = held["kyc"].GetProperty("age_equal_or_over");
        Assert.Equal((true, false), (ages.GetProperty("18").GetBoolean(), ages.GetProperty("21").GetBoolean()));
        Assert.Equal("GOOD", TextOf(held["community-membership"], "standing"));
    }

    [Fact]
    public async Task An_ID_number_becomes_a_hash_that_is_the_same_only_within_an_organization()
    {
        var hashes = new List<string>();
        foreach (var (admin, number) in ((ApiClient, string)[])
            [(house.Admin, "23456789"), (house.Admin, "2345 6789"), (house.Admin, "23456780"),
                (house.Stranger, "23456789")])
        {
            var (person, page) = await BorrowerAsync($"+25471491001{hashes.Count}", admin);
            await PageClient.Of(admin)
                .DoAsync($"{page}/issue/kyc", "issue", [.. Checked, $"national_id_digest={number}"]);
            var claims = (await HeldAsync(person))["kyc"];
            Assert.DoesNotContain(number, $"{claims}", StringComparison.Ordinal);
            hashes.Add(TextOf(claims, "national_id_digest"));
        }
        Assert.Equal([0, 0, 2, 3], hashes.Select(hash => hashes.IndexOf(hash)));
    }

    [Fact]
    public async Task An_amount_in_a_claim_is_read_as_other_amounts_are()
    {
        var (rose, page) = await BorrowerAsync("+254714910002");
        string[] cow = ["asset_type=LIVESTOCK", "quantity=1", "unit=HEAD", "encumbered=false", "as_of=2026-01-02"];
        (await Admin.PostAsync($"{page}/issue/ownership", "issue", [.. cow, "value=40.000"])).Says("Write an amount");
        await Admin.DoAsync($"{page}/issue/ownership", "issue", [.. cow, "value=40,000"]);
        Assert.Equal("40000.00", TextOf((await HeldAsync(rose))["ownership"], "value"));
    }

    [Fact]
    public async Task A_spreadsheet_has_the_words_of_the_form_and_the_node_fills_in_its_own_DID()
    {
        var (rose, _) = await BorrowerAsync("+254714910003");
        await BorrowerAsync("+254714910004");
        var answer = await Admin.UploadAsync("office/credentials/community-membership", "issue",
            "Phone,Member since,Role,Standing\n0714910003,2024-01-31,Mwanachama,good\n0714910004,2024-01-31,Member,Ok");
        Assert.All(["1 credential was issued.", "Line 3: Standing: One of these: Good,"], answer.Says);
        var own = await house.Admin.DataAsync($$"""{ organization(id: "{{house.Organization}}") { did } }""");
        Assert.Equal(
            TextOf(own, "organization", "did"),
            TextOf((await HeldAsync(rose))["community-membership"], "organization_did"));
    }

    [Fact]
    public async Task A_spreadsheet_with_figures_that_are_not_used_issues_nothing_until_they_are_left_out()
    {
        const string page = "office/credentials/community-membership";
        const string list = "Phone,Member since,Role,Standing,Shares\n0714910093,2024-01-31,Member,good,500";
        await BorrowerAsync("+254714910093");
        var asked = await Admin.UploadAsync(page, "issue", list);
        Assert.All(["but are not used: Shares.", "Leave these columns out"], asked.Says);
        (await Admin.UploadAsync(page, "issue", list, "leavesOut=yes")).Says("1 credential was issued.");
    }

    [Fact]
    public async Task A_spreadsheet_is_read_again_with_the_meanings_that_were_chosen()
    {
        const string page = "office/credentials/community-membership";
        var (rose, _) = await BorrowerAsync("+254714910094");
        var refused =
            await Admin.UploadAsync(page, "issue", "Draht,Seit,Role,Standing\n0714910094,2024-01-31,Member,good");

        refused = await Admin.PostAsync(page, refused.Form("issue:columns", $"meaning-0={ClaimsList.Phone}"));
        var done = await Admin.PostAsync(page, refused.Form("issue:columns", "meaning-1=member_since"));

        done.Says("1 credential was issued.");
        Assert.Equal("2024-01-31", TextOf((await HeldAsync(rose))["community-membership"], "member_since"));
    }

    [Fact]
    public async Task A_credential_is_suspended_resumed_and_revoked()
    {
        var (rose, page) = await BorrowerAsync("+254714910005");
        var shown = await Admin.DoAsync($"{page}/issue/kyc", "issue", Checked);
        var id = Regex.Match(shown.Html, "(?s)data-name=\"suspend\".*?<option value=\"([^\"]+)").Groups[1].Value;
        foreach (var (form, status) in ((string, string)[])
            [("suspend", "SUSPENDED"), ("resume", "VALID"), ("suspend", "SUSPENDED"), ("revoke", "REVOKED")])
        {
            (await Admin.DoAsync(page, form, $"id={id}", "reason=Misuse")).Says("The credential “Identity”");
            var held = (await rose.DataAsync("{ listVC { localStatus } }")).GetProperty("listVC")[0];
            Assert.Equal(status, TextOf(held, "localStatus"));
        }
    }

    [Fact]
    public async Task A_credential_is_offered_to_a_wallet_instead_of_the_record()
    {
        var (rose, page) = await BorrowerAsync("+254714910006");
        var offered = await Admin.PostAsync($"{page}/issue/kyc", "issue", [.. Checked, "wallet=yes"]);
        offered.Says("The borrower scans this");
        Assert.Matches(@"^\d{6}$", offered.Code);
        Assert.Empty(await HeldAsync(rose));
    }

    [Fact, Slow]
    public async Task An_organization_with_a_public_address_gets_a_new_key()
    {
        var port = FreePort.Find();
        await using var named = new LendingHouse { Changed = on => on with { PublicUrl = $"http://localhost:{port}" } };
        var before = KeyId();
        await PageClient.Of(named.Admin).DoAsync("office/credentials", "rotate");
        Assert.NotEqual(before, KeyId());

        string KeyId() => named.Node.Identities.IssuerOf(new(named.Organization), named.Node.Now).KeyId;
    }

    private async Task<(ApiClient Person, string Page)> BorrowerAsync(string phone, ApiClient? by = null)
    {
        var person = await house.MemberAsync("BORROWER", phone, by: by);
        return (person, $"office/people/{await Deals.IdAsync(person)}");
    }

    private static async Task<Dictionary<string, JsonElement>> HeldAsync(ApiClient person)
    {
        var claims = new Dictionary<string, JsonElement>();
        var held = await person.DataAsync("{ listVC { id category } }");
        foreach (var one in held.GetProperty("listVC").EnumerateArray())
        {
            var details = await person.DataAsync($$"""{ getVCDetails(id: "{{TextOf(one, "id")}}") { claims } }""");
            claims.Add(TextOf(one, "category"), details.GetProperty("getVCDetails").GetProperty("claims"));
        }
        return claims;
    }
}
