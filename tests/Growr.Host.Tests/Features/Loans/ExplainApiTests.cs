using System.Text.Json;
using Growr.Actors.Identity.Jose;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Loans;

/// <summary>Why somebody was declined, in plain words; and what borrowers are called.</summary>
public sealed class ExplainApiTests(LendingHouse house)
{
    private const string Explain = "query($id: ID!) { explain(resultId: $id) { resultId projectKey isEligible failures { check code credentialId words } } }";
    private const string Name = "mutation($id: ID!, $key: ID!) { createPairwiseDid(commandId: $id, projectKey: $key) { did projectKey } }";
    private const string Find = "query($did: String!) { findByDid(did: $did) }";

    [Fact]
    public async Task A_declined_borrower_and_her_admins_read_why_and_nobody_else()
    {
        var (borrower, person) = await house.BorrowerAsync("+254746000001", standing: "SUSPENDED");
        var application = await house.ApplicationAsync(borrower, person, house.Project);
        Assert.Equal("NOT_ELIGIBLE", await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application }));
        var id = JsonSerializer.SerializeToElement(application).GetProperty("requestId").GetString();
        foreach (var reader in new[] { borrower, house.Admin })
        {
            var told = (await reader.DataAsync(Explain, new { id })).GetProperty("explain");
            Assert.Equal((id, false, house.Project), (LendingHouse.TextOf(told, "resultId"), told.GetProperty("isEligible").GetBoolean(), LendingHouse.TextOf(told, "projectKey")));
            var failure = Assert.Single(told.GetProperty("failures").EnumerateArray());
            Assert.Equal("NOT_ELIGIBLE", LendingHouse.TextOf(failure, "code"));
            Assert.Contains(' ', LendingHouse.TextOf(failure, "words"));
            Assert.DoesNotContain("SUSPENDED", told.ToString(), StringComparison.Ordinal);
        }
        foreach (var (client, code) in new[] { ((await house.BorrowerAsync("+254746000002")).Client, "NOT_FOUND"), (house.Stranger, "NOT_FOUND"), (house.Agent, "FORBIDDEN"), (house.Investor, "FORBIDDEN"), (house.Operator, "FORBIDDEN") })
            Assert.Equal(code, await client.CodeAsync(Explain, new { id }));
        Assert.Equal("NOT_FOUND", await house.Admin.CodeAsync(Explain, new { id = "nothing" }));
    }

    [Fact]
    public async Task Loans_and_declined_applications_name_the_result_that_explains_them()
    {
        var (good, bad) = (await house.BorrowerAsync("+254746000006"), await house.BorrowerAsync("+254746000007", standing: "SUSPENDED"));
        var (granted, declined) = (await house.ApplicationAsync(good.Client, good.Person, house.Project), await house.ApplicationAsync(bad.Client, bad.Person, house.Project));
        var loan = (await good.Client.DataAsync(LendingHouse.Apply.Replace("{ key", "{ resultId key", StringComparison.Ordinal), new { id = house.NewCommand(), application = granted })).GetProperty("applyForLoan");
        Assert.Equal(RequestOf(granted), LendingHouse.TextOf(loan, "resultId"));
        Assert.Equal("NOT_ELIGIBLE", await bad.Client.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = declined }));
        await house.ProjectAsync("Explained");      // books are in order: what came before stands in them now
        var log = (await house.Admin.DataAsync("{ declinedApplications(first: 100) { edges { node { resultId } } } }")).GetProperty("declinedApplications").Nodes();
        Assert.Contains(RequestOf(declined), log.Select(one => LendingHouse.TextOf(one, "resultId")));

        static string? RequestOf(object application) => JsonSerializer.SerializeToElement(application).GetProperty("requestId").GetString();
    }

    [Fact]
    public async Task What_was_not_shown_is_said_in_words()
    {
        var (borrower, person) = await house.BorrowerAsync("+254746000003");
        var application = JsonSerializer.SerializeToNode(await house.ApplicationAsync(borrower, person, house.Project))!;
        application["presentations"]!.AsArray().RemoveAt(0);
        await borrower.CodeAsync(LendingHouse.Apply, new { id = house.NewCommand(), application });
        var told = (await borrower.DataAsync(Explain, new { id = application["requestId"]!.GetValue<string>() })).GetProperty("explain").GetProperty("failures");
        Assert.Contains(told.EnumerateArray(), one => LendingHouse.TextOf(one, "words") == "This credential is required and was not shown.");
    }

    [Fact]
    public async Task A_borrower_has_one_name_in_a_project_and_finds_nobody_but_herself_by_names()
    {
        var (borrower, person) = await house.BorrowerAsync("+254746000004");
        var name = (await borrower.DataAsync(Name, new { id = house.NewCommand(), key = house.Project })).GetProperty("createPairwiseDid");
        var again = (await borrower.DataAsync(Name, new { id = house.NewCommand(), key = house.Project })).GetProperty("createPairwiseDid");
        Assert.Equal(name.ToString(), again.ToString());
        var loan = (await borrower.DataAsync(LendingHouse.Apply, new { id = house.NewCommand(), application = await house.ApplicationAsync(borrower, person, house.Project) })).GetProperty("applyForLoan");
        var did = LendingHouse.TextOf(name, "did");
        Assert.Equal(did, LendingHouse.TextOf(loan, "userDid"));
        var own = LendingHouse.TextOf(await borrower.DataAsync("{ me { id } }"), "me", "id");
        var root = LendingHouse.TextOf(await borrower.DataAsync("{ creditRecord { did } }"), "creditRecord", "did");
        foreach (var mine in new[] { did, root, person.Signer.Did() }) Assert.Equal(own, LendingHouse.TextOf(await borrower.DataAsync(Find, new { did = mine }), "findByDid"));
        var (other, _) = await house.BorrowerAsync("+254746000005");
        foreach (var text in new[] { did, root, person.Signer.Did(), "nobody" })
            Assert.Equal(JsonValueKind.Null, (await other.DataAsync(Find, new { did = text })).GetProperty("findByDid").ValueKind);
        foreach (var client in new[] { house.Admin, house.Agent, house.Investor, house.Operator }) Assert.Equal("FORBIDDEN", await client.CodeAsync(Find, new { did }));
        Assert.Equal("NOT_FOUND", await borrower.CodeAsync(Name, new { id = house.NewCommand(), key = "nothing" }));
    }
}
