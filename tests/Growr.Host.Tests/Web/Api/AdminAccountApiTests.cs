using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Web.Portals;
using static Growr.Host.Tests.Features.Tenancy.TenancyCalls;

namespace Growr.Host.Tests.Web.Api;

/// <summary>How admins come and go.</summary>
public sealed class AdminAccountApiTests(LendingHouse house)
{
    private const string Admin = "ORIGINATOR_ADMIN";

    [Fact]
    public async Task The_operator_confirms_the_second_admin_on_a_page_who_then_confirms_the_third_from_Today()
    {
        var (organization, first) = await house.OrganizationAsync("Confirming");
        var second = await house.MemberAsync(Admin, "second@confirming.example", "Brian", first);
        var third = await (await house.MemberAsync(Admin, "third@confirming.example", "Chao", first)).IdAsync();
        var (id, task) = (await second.IdAsync(), "Check who uses the admin account of Chao");
        Assert.Equal([await first.IdAsync()], await SetUpByAsync(first, id));
        Assert.Equal("NOT_FOUND", await house.Stranger.CodeAsync(Change("confirmAdmin", $"userId: \"{id}\"")));
        (await PageClient.Of(first).GetAsync($"office/people/{id}")).Says("A third admin or the operator");
        Assert.DoesNotContain(task, (await PageClient.Of(second).GetAsync("office")).Text, StringComparison.Ordinal);

        var (operating, page) = (PageClient.Of(house.Operator), $"node/organizations/{organization}");
        Assert.Equal(422, (await operating.PostAsync(page, $"confirm:{id}")).Status);
        (await operating.PostAsync(page, $"confirm:{id}", "spoken=yes", "version=99")).Says("changed this meanwhile");
        await operating.PostAsync(page, $"confirm:{id}", "spoken=yes");
        Assert.Empty(await SetUpByAsync(first, id));

        (await PageClient.Of(second).GetAsync("office")).Says(task);
        await PageClient.Of(second).PostAsync($"office/people/{third}", "confirm:", "spoken=yes");
        Assert.Empty(await SetUpByAsync(first, third));
    }

    [Fact]
    public async Task Whoever_gets_another_code_for_an_invitation_has_set_it_up_and_it_cannot_be_confirmed_yet()
    {
        var (organization, first) = await house.OrganizationAsync("Resending");
        var (id, _) = await ApiNode.InviteAsync(house.Operator, Admin, "second@resending.example", organization);
        Assert.Empty(await SetUpByAsync(first, id));
        await first.DataAsync(Change("resendInvitation", $"userId: \"{id}\""));
        Assert.Equal([await first.IdAsync()], await SetUpByAsync(first, id));
        Assert.Equal("ILLEGAL_STATE", await house.Operator.CodeAsync(Change("confirmAdmin", $"userId: \"{id}\"")));
    }

    [Theory]
    [InlineData("removeMember", "", "+25476820001")]
    [InlineData("blockUser", ", reason: \"Fraud.\"", "+25476820002")]
    public async Task The_open_invitations_of_staff_by_an_admin_end_with_him_and_those_of_others_do_not(
        string step, string reason, string phones)
    {
        var (_, stays) = await house.OrganizationAsync(step);
        var leaves = await house.MemberAsync(Admin, $"second@{step}.example", by: stays);
        var (admin, code) = await ApiNode.InviteAsync(leaves, Admin, $"third@{step}.example", null);
        string[] invited =
        [
            admin,
            (await ApiNode.InviteAsync(leaves, "ORIGINATOR_AGENT", $"{phones}1", null)).Id,
            (await ApiNode.InviteAsync(leaves, "BORROWER", $"{phones}2", null)).Id,
            (await ApiNode.InviteAsync(stays, "ORIGINATOR_AGENT", $"{phones}3", null)).Id,
        ];
        await stays.DataAsync(Change(step, $"userId: \"{await leaves.IdAsync()}\"{reason}"));

        Assert.Equal("OTP_INVALID", await house.Public.CodeAsync($$"""
            mutation { registerOriginator(email: "third@{{step}}.example", otp: "{{code}}",
              password: "{{ApiClient.Password}}") { accessToken } }
            """));
        var found = await Task.WhenAll(invited.Select(async id =>
            LendingHouse.TextOf(await stays.DataAsync($$"""{ user(id: "{{id}}") { status } }"""), "user", "status")));
        Assert.Equal("LEFT LEFT INVITED INVITED", string.Join(' ', found));
    }

    private static async Task<IEnumerable<string>> SetUpByAsync(ApiClient by, string id) =>
        (await by.DataAsync($$"""{ user(id: "{{id}}") { setUpBy } }""")).GetProperty("user").GetProperty("setUpBy")
        .EnumerateArray().Select(one => $"{one}");
}
