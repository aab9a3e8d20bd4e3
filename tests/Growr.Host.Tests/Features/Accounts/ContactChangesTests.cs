using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Accounts.Social;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class ContactChangesTests
{
    private static readonly Contact Old = Contact.Phone("+254700000001")!;
    private static readonly Contact New = Contact.Phone("+254700000002")!;

    [Theory]
    [InlineData(null)]
    [InlineData("+254700000001")]       // mostly why there is another number
    public async Task The_code_goes_to_the_new_number_and_a_warning_to_the_old_one_if_it_is_there(string? gone)
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        world.Post.Gone = gone;
        var asked = await AskAsync(world, user);
        Assert.Equal((null, Channel.Sms), (asked.Otp, asked.SentBy));
        Assert.Equal(asked, await AskAsync(world, user));
        Assert.Equal(gone is null ? [New, Old] : [New], world.Post.To);
        Assert.IsType<Answer<(User, IReadOnlyList<EntityId>)>.Granted>(await world.Contacts.ChangeAsync(user, New, world.Post.Sent[0].Text.Split("code ")[1][..6], new CommandId("c2")));
        Assert.Equal(New, world.Users.ContactOf(await world.RowAsync(user)));
    }

    [Fact]
    public async Task A_message_that_is_not_taken_is_told_and_costs_nothing()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        world.Post.Fault = () => new UndeliveredException("away", isFinal: false);
        for (var i = 0; i < 5; i++)
        {
            var refusal = Assert.IsType<Answer<ContactCode>.Refused>(await world.Contacts.AskAsync(user, New, new CommandId("c1"))).Refusal;
            Assert.Equal((Codes.RailUnavailable, true), (refusal.Code, refusal.Retryable));
        }
        world.Post.Fault = null;
        await AskAsync(world, user);
    }

    [Fact]
    public async Task A_code_is_good_for_its_number_alone_and_for_ten_minutes()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        await AskAsync(world, user);
        var code = world.Post.Sent[0].Text.Split("code ")[1][..6];
        Assert.Equal(Codes.OtpInvalid, await ChangeCodeAsync(Contact.Phone("+254700000003")!));
        world.Clock.Now += ContactChanges.Lifetime;
        Assert.Equal(Codes.OtpInvalid, await ChangeCodeAsync(New));

        async Task<string> ChangeCodeAsync(Contact contact) =>
            Assert.IsType<Answer<(User, IReadOnlyList<EntityId>)>.Refused>(await world.Contacts.ChangeAsync(user, contact, code, new CommandId("c2"))).Refusal.Code;
    }

    [Fact]
    public async Task Who_asks_for_a_code_to_the_old_address_voids_none_to_the_new_one()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        var (old, other) = (Contact.Email("amina@coop.example")!, Contact.Email("amina@lake.example")!);
        var invited = (await world.InviteAsync("i1", old.Value)).User;
        var user = Assert.IsType<Answer<User>.Granted>(await world.Users.RegisterAsync(old, [UserType.OriginatorAdmin], world.Code(invited, "i1"), "nine goats under the tree", Attempt.New())).Value;
        await world.Contacts.AskAsync(user, other, new CommandId("c1"));
        Assert.Null(await world.Invitations.AskAsync(old, Attempt.New()));
        await world.Outbox.DeliverDueAsync(Channel.Email, default);
        Assert.Equal([other, old, old], world.Mail.To);
        Assert.IsType<Answer<(User, IReadOnlyList<EntityId>)>.Granted>(await world.Contacts.ChangeAsync(user, other, world.Mail.Sent[0].Text.Split("the code ")[1][..6], new CommandId("c2")));
    }

    [Fact]
    public async Task A_number_is_not_given_to_somebody_while_another_of_the_organization_is_invited_by_it()
    {
        await using var world = await PostedWorld.OpenAsync();
        var elsewhere = new TenantId("elsewhere");
        var there = ((Answer<Invited>.Granted)await world.Invitations.InviteAsync(UserType.Borrower, elsewhere, "Some One", New, "en", new ActorId("other"), elsewhere, new CommandId("e1"))).Value.User;
        await world.InviteAsync("i2", New.Value);
        await world.Members.RemoveAsync(there.Id, isInvitationOnly: true, new CommandId("e2"));
        var user = await RegisteredAsync(world);
        await AskAsync(world, user);
        var refused = Assert.IsType<Answer<(User, IReadOnlyList<EntityId>)>.Refused>(await world.Contacts.ChangeAsync(user, New, TextInbox.CodeIn(world.Post.Sent[0].Text), new CommandId("c2")));
        Assert.Equal(Codes.Duplicate, refused.Refusal.Code);
    }

    [Fact]
    public async Task A_new_code_opens_the_door_that_wrong_ones_have_shut()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        await AskAsync(world, user);
        for (var i = 0; i < LockPolicy.SignInCode.TriesMax; i++) await world.Contacts.ChangeAsync(user, New, "wrong", new CommandId("c2"));
        await AskAsync(world, user, "c3");
        Assert.IsType<Answer<(User, IReadOnlyList<EntityId>)>.Granted>(await world.Contacts.ChangeAsync(user, New, world.Post.Sent[^2].Text.Split("code ")[1][..6], new CommandId("c4")));
    }

    [Fact]
    public async Task An_account_elsewhere_opens_nothing_any_more()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        await MovedFromElsewhereAsync(world);
        Assert.False(await world.Store.DoAsync(db => db.SocialAccounts.AnyAsync()));
    }

    [Fact]
    public async Task Who_came_in_by_an_account_elsewhere_alone_chooses_a_password_at_the_new_address()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        var address = await MovedFromElsewhereAsync(world);
        Assert.Null(await world.Invitations.AskAsync(address, Attempt.New()));
        await world.Outbox.DeliverDueAsync(Channel.Email, default);
        Assert.Equal(address, world.Mail.To[^1]);
        Assert.IsType<Answer<(User, IReadOnlyList<EntityId>)>.Granted>(await world.Secrets.ChooseAsync(address, world.Mail.Sent[^1].Text.Split("the code ")[1].Split('.')[0], "eleven hens on the roof", Attempt.New()));
    }

    /// <summary>Somebody without a password gets another address.</summary>
    private static async Task<Contact> MovedFromElsewhereAsync(PostedWorld world)
    {
        var (invited, address) = ((await world.InviteAsync("i1", "amina@coop.example")).User, Contact.Email("amina@lake.example")!);
        var user = await world.Store.DoAsync(async db =>
        {
            var row = (await db.Users.FindAsync(invited.Id.Value))!;
            (row.Status, row.InvitationHash, row.InvitationExpiresAt) = (UserStatus.Active, null, null);
            db.SocialAccounts.Add(new SocialRow { Hash = "elsewhere", UserId = row.Id });
            return world.Users.Shown(row);
        });
        await world.Contacts.AskAsync(user, address, new CommandId("c1"));
        Assert.IsType<Answer<(User, IReadOnlyList<EntityId>)>.Granted>(await world.Contacts.ChangeAsync(user, address, world.Mail.Sent[0].Text.Split("the code ")[1][..6], new CommandId("c2")));
        return address;
    }

    private static async Task<ContactCode> AskAsync(PostedWorld world, User user, string command = "c1") => Assert.IsType<Answer<ContactCode>.Granted>(await world.Contacts.AskAsync(user, New, new CommandId(command))).Value;

    private static async Task<User> RegisteredAsync(PostedWorld world)
    {
        var user = (await world.InviteAsync("i1", Old.Value)).User;
        return Assert.IsType<Answer<User>.Granted>(await world.Users.RegisterAsync(Old, [UserType.Borrower], world.Code(user, "i1"), "4829", Attempt.New())).Value;
    }
}
