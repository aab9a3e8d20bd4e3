using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

/// <summary>Whoever knows a number alone keeps nobody from using the code that went there.</summary>
public sealed class WrongCodesTests
{
    private const string Home = "198.51.100.1";
    private static readonly Contact Phone = Contact.Phone("+254700000001")!;

    [Fact]
    public async Task A_stranger_shuts_the_door_to_his_own_network_alone()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("i1")).User;
        var wrong = Guess.Wrong(world.Code(user, "i1"));
        foreach (var said in (string[])[Codes.OtpInvalid, Codes.OtpInvalid, Codes.OtpLocked]) Assert.Equal(said, await RegisterAsync(world, wrong, "203.0.113.1"));
        Assert.Equal(Codes.OtpLocked, await RegisterAsync(world, world.Code(user, "i1"), "203.0.113.1"));
        Assert.Null(await RegisterAsync(world, world.Code(user, "i1"), Home));
        await world.Secrets.AskAsync((await world.Users.FindAsync(user.Id))!, PostedWorld.Coop, new CommandId("r1"),
            ActorId.System);
        await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        wrong = Guess.Wrong(TextInbox.CodeIn(world.Post.Sent[^1].Text));
        for (var i = 0; i < LockPolicy.Invitation.TriesMax; i++) await ChooseAsync(world, wrong, "203.0.113.1");
        Assert.Null(await ChooseAsync(world, TextInbox.CodeIn(world.Post.Sent[^1].Text), Home));
    }

    [Fact]
    public async Task Many_networks_shut_it_to_everybody_until_another_code_is_sent()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = (await world.InviteAsync("i1")).User;
        var wrong = Guess.Wrong(world.Code(user, "i1"));
        for (var i = 0; i < LockPolicy.InvitationEverywhere.TriesMax; i++) await RegisterAsync(world, wrong, $"203.0.113.{i / LockPolicy.Invitation.TriesMax}");
        Assert.Equal(Codes.OtpLocked, await RegisterAsync(world, world.Code(user, "i1"), Home));
        Assert.IsType<Answer<Invited>.Granted>(await world.Invitations.ResendAsync(user, PostedWorld.Coop, new CommandId("i2")));
        Assert.Null(await RegisterAsync(world, world.Code(user, "i2"), "203.0.113.0"));
    }

    private static async Task<string?> RegisterAsync(PostedWorld world, string code, string from) =>
        await world.Users.RegisterAsync(Phone, [UserType.Borrower], code, "4829", From(world, from)) is Answer<User>.Refused no ? no.Refusal.Code : null;

    private static async Task<string?> ChooseAsync(PostedWorld world, string code, string from) =>
        await world.Secrets.ChooseAsync(Phone, code, "5937", From(world, from)) is Answer<(User, IReadOnlyList<EntityId>)>.Refused no ? no.Refusal.Code : null;

    private static Attempt From(PostedWorld world, string network) => Attempt.Of(world.Keys, Ids.NewRandom(), network);
}
