using Growr.Actors.Common;
using Growr.Features.Accounts.Delivery;
using Growr.Host.Demo;
using Growr.Host.Tests.Features.Loans;

namespace Growr.Host.Tests.Web.Api;

public sealed class PlainNameTests(LendingHouse house)
{
    private const string Invite = """addMember(commandId: $id, member: { type: BORROWER, name: $name, """
        + """phone: "+254768100091" })""";

    [Theory]
    [InlineData(0x0a)]
    [InlineData(0x85)]
    [InlineData(0x1b)]
    [InlineData(0x2028)]
    [InlineData(0x202e)]
    [InlineData(0x2067)]
    [InlineData(0x200f)]
    public async Task No_name_takes_a_control_or_direction_character(int hidden)
    {
        var name = $"Two{(char)hidden}growr: second line";
        foreach (var field in (string[])
        [
            Invite,
            "updateUser(commandId: $id, expectedVersion: 1, changes: { name: $name })",
            "updateOrganization(commandId: $id, expectedVersion: 1, changes: { name: $name })",
            "updateOrganization(commandId: $id, expectedVersion: 1, changes: { legalName: $name })",
            $$"""updateProject(commandId: $id, key: "{{house.Project}}", changes: { name: $name })""",
            """createApiKey(commandId: $id, name: $name, rights: [READ_LOANS], expiresAt: "2027-01-01T00:00:00Z")""",
            """
            registerInvestor(commandId: $id, email: "a@b.example", otp: "123456", password: "nine goats under a tree",
              profile: { legalName: $name, country: "KE" })
            """,
        ])
            AssertRefused(await house.Admin.AskAsync(Mutation(field), new { id = house.NewCommand(), name }));
        AssertRefused(await house.Admin.AskAsync(
            "mutation($id: ID!, $offer: ProjectOfferInput!) { createProject(commandId: $id, offer: $offer) { key } }",
            new
            {
                id = house.NewCommand(),
                offer = LendingHouse.Offer(name, "MANUAL", "MONTH", Cast.Criteria, ["BORROWER"]),
            }));

        static void AssertRefused(System.Text.Json.JsonElement answer)
        {
            Assert.Equal("VALIDATION", ApiClient.CodeOf(answer));
            Assert.Contains("hidden control character", $"{answer}", StringComparison.Ordinal);
        }
    }

    [Fact]
    public Task The_joiners_that_Persian_and_Indic_names_need_are_taken() =>
        house.Admin.DataAsync(Mutation(Invite), new { id = house.NewCommand(), name = "علی\u200cرضا" });

    [Fact]
    public void A_name_that_an_earlier_release_has_taken_stays_on_its_line_in_the_log_and_in_a_subject()
    {
        var old = DemoCommand.Cooperative(new TenantId("old"), 0) with { Name = "Two\ngrowr:\u202eline" };
        Assert.Equal("Two growr: line", old.Label);
        Assert.Equal(
            "Two growr: line invites you to invest", Letter.Of(Notice.InvitedToInvest, "en", old.Name).Subject);
    }

    private static string Mutation(string field) =>
        $"mutation($id: ID!, $name: String!) {{ {field} {{ __typename }} }}";
}
