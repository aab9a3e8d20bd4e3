using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class MemberImportsTests
{
    private const string Phone = "+254700000001";

    [Fact]
    public async Task A_code_goes_out_when_it_is_wished_and_once()
    {
        await using var world = await PostedWorld.OpenAsync();
        var member = Member(Phone, "7");
        Assert.Equal(MemberOutcome.New, (await TakeAsync(world, member, invites: false)).Outcome);
        await world.Outbox.DeliverDueAsync(Channel.Sms, CancellationToken.None);
        Assert.Empty(world.Post.Sent);
        Assert.Equal(
            (MemberOutcome.Known, true),
            await TakeAsync(world, member, invites: true) is var fate ? (fate.Outcome, fate.IsInvited) : default
        );
        Assert.False((await TakeAsync(world, member, invites: true)).IsInvited);
        await world.Outbox.DeliverDueAsync(Channel.Sms, CancellationToken.None);
        Assert.Single(world.Post.Sent);
    }

    [Fact]
    public async Task Who_was_brought_stays_when_the_code_has_ended_and_is_forgotten_whole_when_taken_out()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await TakeAsync(world, Member(Phone, "7"), invites: true)).User!;
        var retention = new Retention(world.Store, world.Members, () => true, world.Clock);
        world.Clock.Now += Invitation.Lifetime + Retention.InvitationKept;
        await retention.CleanAsync();
        Assert.Equal(new Membership("7", null, null), (await world.Users.FindAsync(user.Id))!.Membership);
        await world.Members.RemoveAsync(user.Id, isInvitationOnly: true, new CommandId("out"));
        Assert.Null((await world.Users.FindAsync(user.Id))!.Membership);
        // Phone and number are free again.
        Assert.Equal(MemberOutcome.New, (await TakeAsync(world, Member(Phone, "7"), invites: false)).Outcome);
    }

    [Fact]
    public async Task Who_was_invited_and_has_an_imported_loan_stays_when_the_code_has_ended()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("i1", Phone)).User;
        await new Subjects(world.Store, world.Keys).NoteAsync(PostedWorld.Coop, "did:key:zAmina", user.Id);
        var retention = new Retention(world.Store, world.Members, () => true, world.Clock);
        world.Clock.Now += Invitation.Lifetime + Retention.InvitationKept;
        await retention.CleanAsync();
        var left = (await world.Users.FindAsync(user.Id))!;
        Assert.Equal((UserStatus.Invited, Phone), (left.Status, left.Phone));
    }

    [Fact]
    public async Task A_phone_of_somebody_elsewhere_is_taken_as_if_nobody_had_it()
    {
        await using var world = await PostedWorld.OpenAsync();
        await world.InviteAsync("i1");
        var elsewhere = new TenantId("other");
        var fates = await world.Imports.TakeAsync(elsewhere, new("admin"), [Member(Phone, "7")], "en", false, isDryRun: false);
        Assert.Equal(MemberOutcome.New, fates[0].Outcome);
        fates = await world.Imports.TakeAsync(elsewhere, new("admin"), [Member(Phone, "7")], "en", false, isDryRun: false);
        Assert.Equal(MemberOutcome.Known, fates[0].Outcome);
    }

    private static async Task<MemberFate> TakeAsync(PostedWorld world, ImportedMember member, bool invites) =>
        Assert.Single(await world.Imports.TakeAsync(PostedWorld.Coop, new("admin"), [member], "en", invites, isDryRun: false));

    private static ImportedMember Member(string phone, string number) =>
        new("Amina Otieno", Contact.Phone(phone)!, [Contact.Phone(phone)!], new Membership(number, null, null));
}
