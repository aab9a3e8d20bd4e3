using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;
using static Growr.Host.Tests.Features.Loans.LendingHouse;

namespace Growr.Host.Tests.Web.Portals;

/// <summary>Names and phone numbers that were mistyped.</summary>
public sealed class CorrectionTests(LendingHouse house)
{
    [Theory]
    [InlineData("0711 000 05")]
    [InlineData("0711 000 0555")]
    [InlineData("020 2012345")]
    [InlineData("+255 712 345 67")]
    public async Task What_is_no_mobile_number_is_not_invited(string phone)
    {
        var refused = await PageClient.Of(house.Admin).PostAsync(
            "office/people", "invite", "type=Borrower", "name=Rose", $"phone={phone}", "locale=en");
        Assert.Equal(422, refused.Status);
        refused.Says("Write it like +254 712 123456");
    }

    [Fact]
    public async Task Somebody_who_is_stored_with_such_a_number_still_comes_in()
    {
        await using var world = await PostedWorld.OpenAsync();
        var invited = await world.Invitations.InviteAsync(UserType.Borrower, PostedWorld.Coop, "Rose",
            Contact.Stored("+25471100005"), "en", new ActorId("admin"), PostedWorld.Coop, new CommandId("i1"));
        var user = Assert.IsType<Answer<Invited>.Granted>(invited).Value.User;
        var known = (await world.Users.KnownAsync("0711 000 05", "KE"))!;
        Assert.IsType<Answer<User>.Granted>(
            await world.Users.RegisterAsync(known, [UserType.Borrower], world.Code(user, "i1"), "4829", Attempt.New()));
    }

    [Fact]
    public async Task An_invitation_is_corrected_and_its_old_code_ends()
    {
        var (id, old) = await InviteAsync("+254713800001");
        var (admin, page) = (PageClient.Of(house.Admin), $"office/people/{id}/correct");
        (await admin.GetAsync($"office/people/{id}")).Says("Correct or withdraw the invitation");
        Assert.Equal(303, (await admin.PostAsync(page, "name", "name=Rose Auma")).Status);
        (await admin.PostAsync(page, "invitation", "phone=0713 800 02")).Says("is not a mobile number");
        var code = (await admin.PostAsync(page, "invitation", "phone=0713 800 002")).Code;
        foreach (var phone in (string[])["+254713800001", "+254713800002"])
            Assert.Equal("OTP_INVALID", await house.Public.CodeAsync(
                $$"""mutation { registerBorrower({{Joining(phone, old)}}) { accessToken } }"""));
        var rose = await house.Public.SignedInAsync("registerBorrower", Joining("+254713800002", code));
        var me = (await rose.DataAsync("{ me { id name } }")).GetProperty("me");
        Assert.Equal((id, "Rose Auma"), (TextOf(me, "id"), TextOf(me, "name")));
        Assert.Equal("ILLEGAL_STATE", await house.Admin.CodeAsync(Correct(id, "+254713800003")));

        // Once she has registered, a code shows that the new number is hers.
        (await admin.PostAsync(page, "ask", "contact=0713 800 03")).Says("is not a mobile number");
        var asked = await admin.PostAsync(page, "ask", "contact=0713 800 003");
        var wrong = await admin.PostAsync(page, asked.Form("change", $"otp={Guess.Wrong(asked.Code)}"));
        Assert.Equal(303, (await admin.PostAsync(page, wrong.Form("change", $"otp={asked.Code}"))).Status);
        (await admin.GetAsync($"office/people/{id}")).Says("+254713800003");
    }

    [Fact]
    public async Task Only_own_admins_correct_an_invitation_and_learn_nothing_of_other_organizations()
    {
        var ((id, _), _) = (await InviteAsync("+254713800011"), await InviteAsync("+254713800012"));
        foreach (var other in (ApiClient[])[house.Agent, house.Stranger, house.Operator])
            Assert.Equal("NOT_FOUND", await other.CodeAsync(Correct(id, "+254713800013")));
        Assert.Equal("DUPLICATE", await house.Admin.CodeAsync(Correct(id, "+254713800012")));
        var elsewhere = await house.MemberAsync("BORROWER", "+254713800014", by: house.Stranger);
        var taken = Correct(id, "+254713800014");
        Assert.Equal($"{await house.Admin.DataAsync(taken)}", $"{await house.Admin.DataAsync(taken)}");
        var again = await house.Public.SignedInAsync(
            "loginByPhone", $"phone: \"+254713800014\", pin: \"{ApiClient.Pin}\"");
        Assert.Equal($"{await elsewhere.DataAsync("{ me { id } }")}", $"{await again.DataAsync("{ me { id } }")}");
    }

    [Fact]
    public async Task An_invitation_is_withdrawn_on_the_page()
    {
        var (id, code) = await InviteAsync("+254713800021");
        var admin = PageClient.Of(house.Admin);
        Assert.Equal(303, (await admin.PostAsync($"office/people/{id}/correct", "withdraw")).Status);
        Assert.Equal("OTP_INVALID", await house.Public.CodeAsync(
            $$"""mutation { registerBorrower({{Joining("+254713800021", code)}}) { accessToken } }"""));
    }

    private static string Joining(string phone, string code) =>
        $"phone: \"{phone}\", otp: \"{code}\", pin: \"{ApiClient.Pin}\"";

    private string Correct(string id, string phone) => $$"""
        mutation { correctInvitation(commandId: "{{house.NewCommand()}}", userId: "{{id}}",
          phone: "{{phone}}") { otp } }
        """;

    private async Task<(string Id, string Code)> InviteAsync(string phone)
    {
        var invited = (await house.Admin.DataAsync($$"""
            mutation { addMember(commandId: "{{house.NewCommand()}}",
              member: { type: BORROWER, name: "Rsoe", phone: "{{phone}}" }) { otp user { id } } }
            """)).GetProperty("addMember");
        return (TextOf(invited, "user", "id"), TextOf(invited, "otp"));
    }
}
