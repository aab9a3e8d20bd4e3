using System.Text.Json;
using Growr.Actors.Tenancy;

namespace Growr.Host.Tests.Web.Api;

/// <summary>Who invites somebody learns nothing of what she has with others.</summary>
public sealed class TakenContactTests(ApiNode node)
{
    private const string Fields = "{ otp sentBy user { id type status name phone organizationId isRestricted version } }";

    [Fact]
    public async Task Who_has_an_account_elsewhere_is_invited_like_everybody_and_keeps_both()
    {
        var there = await node.MemberAsync("BORROWER", "+254728300001");
        var (known, unknown) = (await InvitedAsync(node.Stranger, "t1", "+254728300001"), await InvitedAsync(node.Stranger, "t2", "+254728300002"));
        Assert.Equal(Told(unknown), Told(known));
        Assert.Equal(Told(known), Told(await InvitedAsync(node.Stranger, "t1", "+254728300001")));
        // Whatever may be done with an invitation ends alike.
        foreach (var phone in (string[])["+254728300001", "+254728300002"])
        {
            Assert.Equal("DUPLICATE", await node.Stranger.CodeAsync(Invite("t3", phone)));
            Assert.Equal("ILLEGAL_STATE", await node.Stranger.CodeAsync($$"""mutation { resetPIN(commandId: "t4", phone: "{{phone}}") { otp } }"""));
        }
        var here = await node.Public.SignedInAsync("registerBorrower", With(known.GetProperty("otp").GetString()!));
        Assert.True(await there.IsInAsync());
        Assert.Equal(node.StrangeOrganization, (await here.DataAsync("{ me { organizationId } }")).GetProperty("me").GetProperty("organizationId").GetString());
    }

    [Fact]
    public async Task Whoever_erases_an_invitation_opens_no_door_that_guesses_at_the_other_account_have_shut()
    {
        await node.MemberAsync("BORROWER", "+254728300011");
        var id = (await InvitedAsync(node.Stranger, "u1", "+254728300011")).GetProperty("user").GetProperty("id").GetString();
        foreach (var code in (string[])["PIN_INVALID", "PIN_INVALID", "PIN_LOCKED"]) Assert.Equal(code, await GuessAsync("+254728300011"));
        await node.Stranger.DataAsync($$"""mutation { eraseUser(commandId: "u2", userId: "{{id}}") { userId } }""");
        Assert.Equal("PIN_LOCKED", await GuessAsync("+254728300011"));
    }

    [Fact]
    public async Task That_somebody_invests_here_is_told_to_who_invites_her_too_but_not_to_who_asks_for_many()
    {
        var (_, admin) = await node.OrganizationAsync("Curious");
        for (var i = 0; i < LockPolicy.KnownContacts.TriesMax; i++)
        {
            await node.InviteAsync("INVESTOR", $"known{i}@funds.example");
            Assert.Equal("DUPLICATE", await admin.CodeAsync(InviteInvestor($"k{i}", $"known{i}@funds.example")));
        }
        foreach (var email in (string[])["known0@funds.example", "nobody@funds.example"]) Assert.Equal("RATE_LIMITED", await admin.CodeAsync(InviteInvestor("k9", email)));
    }

    [Fact]
    public async Task Where_no_messages_are_sent_nobody_gets_a_code_by_asking()
    {
        await node.InviteAsync("BORROWER", "+254728300021");
        foreach (var contact in (string[])["""phone: "+254728300021" """, """phone: "+254728300022" """, """email: "nobody@funds.example" """])
            Assert.Equal("RAIL_UNAVAILABLE", await node.Public.CodeAsync($$"""mutation { getOTP({{contact}}) }"""));
        foreach (var contact in (string[])["", """(phone: "+254728300021", email: "nobody@funds.example")"""]) Assert.Equal("VALIDATION", await node.Public.CodeAsync($$"""mutation { getOTP{{contact}} }"""));
    }

    private Task<string> GuessAsync(string phone) => node.Public.CodeAsync($$"""mutation { loginByPhone(phone: "{{phone}}", pin: "7391") {{ApiClient.SignedIn}} }""");

    private static string With(string otp) => $"""phone: "+254728300001", otp: "{otp}", pin: "{ApiClient.Pin}" """;

    private static async Task<JsonElement> InvitedAsync(ApiClient by, string command, string phone) => (await by.DataAsync(Invite(command, phone))).GetProperty("addMember");

    private static string Invite(string command, string phone) => $$"""mutation { addMember(commandId: "{{command}}", member: { type: BORROWER, name: "Some One", phone: "{{phone}}" }) {{Fields}} }""";

    private static string InviteInvestor(string command, string email) => $$"""mutation { addMember(commandId: "{{command}}", member: { type: INVESTOR, name: "Some One", email: "{{email}}" }) { user { id } } }""";

    /// <summary>An answer without what differs from one person to the next.</summary>
    private static string Told(JsonElement invited)
    {
        var user = invited.GetProperty("user");
        return invited.ToString().Replace(user.GetProperty("id").GetString()!, "ID", StringComparison.Ordinal).Replace(user.GetProperty("phone").GetString()!, "PHONE", StringComparison.Ordinal)
            .Replace(invited.GetProperty("otp").GetString()!, "CODE", StringComparison.Ordinal);
    }
}
