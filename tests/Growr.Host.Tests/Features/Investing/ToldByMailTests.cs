using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>On a node that sends mail.</summary>
public sealed class ToldByMailTests : IAsyncLifetime
{
    private readonly MailInbox _mail = new();
    private readonly LendingHouse _house;

    public ToldByMailTests() => _house = new LendingHouse { Mail = _mail };

    public ValueTask InitializeAsync() => _house.InitializeAsync();

    public async ValueTask DisposeAsync()
    {
        await _house.DisposeAsync();
        await _mail.DisposeAsync();
    }

    [Fact]
    public async Task An_investor_who_never_came_gets_another_code_when_others_invite_him()
    {
        await InviteAsync(_house.Admin, _house.Project);
        await _mail.CodeAsync();
        await InviteAsync(_house.Stranger, await _house.ProjectAsync("Ducks", by: _house.Stranger));
        var investor = await _house.Public.SignedInAsync("registerInvestor", $"""email: "late@funds.example", otp: "{await _mail.CodeAsync()}", password: "{ApiClient.Password}" """);
        Assert.Equal(2, (await investor.DataAsync("{ findByInvestor { edges { node { id } } } }")).GetProperty("findByInvestor").Nodes().Count());
    }

    [Fact]
    public async Task All_admins_hear_that_one_of_them_has_another_address_or_was_reset_and_of_a_new_one()
    {
        var id = await Deals.IdAsync(_house.SecondAdmin);
        await _house.Admin.DataAsync($$"""mutation { requestContactChange(commandId: "ask", userId: "{{id}}", contact: "moved@kisumu.example") { sentBy } }""");
        var code = await _mail.CodeAsync();
        await _mail.NextAsync();        // warns who reads the old one
        await _house.Admin.DataAsync($$"""mutation { changeContact(commandId: "change", userId: "{{id}}", contact: "moved@kisumu.example", otp: "{{code}}") { id } }""");
        var told = await _mail.NextAsync() + await _mail.NextAsync();
        foreach (var admin in (string[])["admin@kisumu.example", "moved@kisumu.example"]) Assert.Contains($"To: {admin}\n", told, StringComparison.Ordinal);
        Assert.Contains("An admin of Kisumu signs in with another address", told, StringComparison.Ordinal);

        await _house.Admin.DataAsync($$"""mutation { resetSecondFactor(commandId: "reset", userId: "{{id}}") { id } }""");
        await AllHearAsync("Subject: An admin's authenticator was reset", mails: 2);

        var made = await _house.Admin.DataAsync(
            $$"""mutation { resetPassword(commandId: "forgot", userId: "{{id}}") { otp } }""");
        Assert.Null(made.GetProperty("resetPassword").GetProperty("otp").GetString());
        string[] mails = [await _mail.NextAsync(), await _mail.NextAsync(), await _mail.NextAsync()];
        Assert.Equal(2, mails.Count(mail => mail.Contains("An admin gets a new password", StringComparison.Ordinal)));
        var mailed = string.Concat(mails).Split("with the code ")[1][..20];
        await _house.Public.DataAsync($$"""
            mutation { setPassword(email: "moved@kisumu.example", otp: "{{mailed}}", password: "hens in the house") }
            """);
        await ApiNode.InviteAsync(_house.Admin, "ORIGINATOR_ADMIN", "third@kisumu.example", null);
        await AllHearAsync("Subject: A new admin was invited", mails: 3);
    }

    private async Task AllHearAsync(string subject, int mails)
    {
        var came = new List<string>();
        while (came.Count < mails)
            came.Add(await _mail.NextAsync());
        var told = string.Concat(came.Where(mail => mail.Contains(subject, StringComparison.Ordinal)));
        foreach (var admin in (string[])["admin@kisumu.example", "moved@kisumu.example"])
            Assert.Contains($"To: {admin}\n", told, StringComparison.Ordinal);
    }

    private async Task InviteAsync(ApiClient by, string project) =>
        await by.DataAsync($$"""mutation { inviteInvestor(commandId: "{{_house.NewCommand()}}", projectKey: "{{project}}", email: "late@funds.example") { intent { id } } }""");
}
