using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Naming;
using Growr.Features.Notifications;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Tenancy;

/// <summary>A cooperative's own sender of text messages and e-mails.</summary>
public sealed class OwnSenderTests
{
    [Theory]
    [InlineData("Ahero SACCO", true)]
    [InlineData("AHERO-SACCO", true), InlineData("AHERO_SACCO", true), InlineData("A&B CREDIT+", true)]
    [InlineData("AHERO<SACCO", false)]
    [InlineData("Ahero SACCO2", false)]
    [InlineData("22384", false)]
    [InlineData("Crédit", false)]
    public void A_sender_has_up_to_eleven_plain_characters_with_a_letter(string sender, bool isValid) =>
        Assert.Equal(isValid, NameRules.IsSmsSender(sender));

    [Theory]
    [InlineData("Crédit d'Ahero, Ltd", true)]
    [InlineData("Ahero\r\nBcc: somebody", false)]
    [InlineData("office@bank.example", false)]
    public void A_mail_name_is_one_line_without_an_address(string name, bool isValid) =>
        Assert.Equal(isValid, NameRules.IsMailName(name));

    [Theory]
    [InlineData("Loans.Ahero.example.", "loans.ahero.example")]
    [InlineData("localhost", null)]
    [InlineData("192.0.2.1", null)]
    [InlineData("*.ahero.example", null)]
    [InlineData("ahero..example", null)]
    [InlineData("xn--crdit-csa.example", null)]
    public void A_host_name_is_a_plain_name_with_a_dot(string typed, string? stored) =>
        Assert.Equal(stored, NameRules.HostNameOf(typed));

    [Fact]
    public async Task Messages_have_the_cooperatives_name_except_those_that_people_answer_with_STOP_or_START()
    {
        await using var gateway = await SmsGatewaySim.StartAsync();
        await using var mail = new MailInbox();
        var delivery = new DeliverySettings(
            mail.Settings with { From = "Lakeside <node@growr.example>" },
            gateway.Settings(SmsGatewaySim.Twilio) with { SendsNews = true });
        await using var portal = await PortalNode.StartAsync(usual => usual.With(delivery));
        var other = await Lender.FoundAsync(portal.Api.Gate, gateway.CodeAsync, number: 1, hasProject: false);
        var lender = await Lender.FoundAsync(portal.Api.Gate, gateway.CodeAsync, hasProject: false);
        await lender.DoAsync(new SetOrganizationNames(lender.Tenant, "Ahero Sacco", "Ahero"), lender.Operator);

        var member = await lender.RegisterAsync(await lender.InviteAsync("Halima Njeri"));
        var neighbour = await other.InviteAsync("Grace Atieno");
        var user = (await lender.Gate.Get<UserAccounts>().FindAsync(member.Id))!;
        var texts = lender.Gate.Get<TextQueue>();
        await texts.AddAsync(user, "receipt", MessageKind.News, "We received KES 500.");
        await texts.AddAsync(user, "reminder", MessageKind.Reminder, "KES 500 is due.");
        await texts.AddAsync(user, "stopped", MessageKind.News, "Reply START to get them again.");
        await lender.DoAsync(
            new AddMember(new() { Type = UserType.OriginatorAdmin, Name = "Grace", Email = "grace@ahero.example" }));
        await portal.Node.IdleAsync();

        Assert.Equal("Ahero Sacco", gateway.Got.First(sent => sent.To == member.Phone).From);
        Assert.Equal("CODES", gateway.Got.First(sent => sent.To == neighbour.Member.Phone).From);
        Assert.Equal("Ahero Sacco", SenderOf("We received KES 500."));
        Assert.Equal("NEWS", SenderOf("KES 500 is due."));
        Assert.Equal("NEWS", SenderOf("Reply START to get them again."));
        Assert.Contains("From: Ahero <node@growr.example>", await mail.NextAsync(), StringComparison.Ordinal);

        foreach (var sender in (string[])["AHEROSACCO", "News", "codes"])
            Assert.Equal((Codes.Duplicate, "smsSender"), await RefusalAsync(new(other.Tenant, SmsSender: sender)));
        foreach (var name in (string[])["ahero.", "Lake side"])
            Assert.Equal((Codes.Duplicate, "mailName"), await RefusalAsync(new(other.Tenant, MailName: name)));
        // This node has no public address.
        Assert.Equal((Codes.Validation, "hostName"), await RefusalAsync(new(other.Tenant, HostName: "a.example")));

        await lender.DoAsync(new SetOrganizationNames(lender.Tenant), lender.Operator);
        await other.DoAsync(new SetOrganizationNames(other.Tenant, "Ahero Sacco"), other.Operator);
        Assert.Equal(new OrganizationNames("Ahero Sacco", null, null),
            await other.AskAsync(new GetOrganizationNames(other.Tenant), other.Operator));

        string? SenderOf(string text) => gateway.Got.Single(sent => sent.Text == text).From;

        async Task<(string, string)> RefusalAsync(SetOrganizationNames command)
        {
            var refused = await Assert.ThrowsAsync<RefusedError>(() => other.DoAsync(command, other.Operator));
            return (refused.Refusal.Code, refused.Refusal.Field!);
        }
    }
}
