using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class ForgottenPasswordTests
{
    private static readonly Contact Email = Contact.Email("amina@coop.example")!;

    [Fact]
    public async Task A_stranger_uses_up_neither_the_tries_nor_the_last_code()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        await RegisteredAsync(world);
        foreach (var (command, said) in ((string, string?)[])[("1", null), ("2", null), ("3", null), ("4", Codes.RateLimited)])
        {
            Assert.Equal(said, await AskAsync(world, command));
            await world.Outbox.DeliverDueAsync(Channel.Email, default);
        }
        var letters = world.Mail.Sent[^3..];
        var wrong = Guess.Wrong([.. letters.Select(CodeIn)]);
        for (var i = 0; i < 20; i++) Assert.Equal(Codes.OtpInvalid, await ChooseAsync(world, wrong));
        Assert.Equal(Codes.OtpInvalid, await ChooseAsync(world, CodeIn(letters[0])));
        world.Clock.Now += LockPolicy.Resend.FirstWait - TimeSpan.FromTicks(1);
        Assert.Null(await ChooseAsync(world, CodeIn(letters[2])));
        world.Clock.Now += TimeSpan.FromTicks(1);
        Assert.Null(await AskAsync(world, "4"));
    }

    [Fact]
    public async Task Only_who_has_a_password_gets_a_letter_and_a_code_to_register_chooses_no_other()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        Assert.Null(await AskAsync(world, "1"));
        await world.Outbox.DeliverDueAsync(Channel.Email, default);
        Assert.Empty(world.Mail.Sent);
        var user = (await world.InviteAsync("i1", Email.Value)).User;
        Assert.Equal(Codes.OtpInvalid, await ChooseAsync(world, world.Code(user, "i1")));
        await RegisteredAsync(world);
        await world.Users.StepAsync(user.Id, UserStep.Block, "A test", new CommandId("b1"));
        Assert.Null(await AskAsync(world, "2"));
        await world.Outbox.DeliverDueAsync(Channel.Email, default);
        Assert.Empty(world.Mail.Sent);
    }

    [Fact]
    public async Task An_address_that_begins_like_a_number_is_an_address()
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        var user = (await world.InviteAsync("i1", "+lake@coop.example")).User;
        Assert.Equal(("+lake@coop.example", null), (user.Email, user.Phone));
        Assert.False(world.Users.ContactOf(await world.RowAsync(user)).IsPhone);
    }

    private static async Task RegisteredAsync(PostedWorld world)
    {
        var user = (await world.InviteAsync("i1", Email.Value)).User;
        Assert.IsType<Answer<User>.Granted>(await world.Users.RegisterAsync(Email, [UserType.OriginatorAdmin], world.Code(user, "i1"), "nine goats under the tree", Attempt.New()));
    }

    private static async Task<string?> AskAsync(PostedWorld world, string command) => (await world.Invitations.AskAsync(Email, Attempt.Of(world.Keys, command)))?.Code;

    private static async Task<string?> ChooseAsync(PostedWorld world, string code) =>
        await world.Secrets.ChooseAsync(Email, code, "eleven hens on the roof", Attempt.New()) is Answer<(User, IReadOnlyList<EntityId>)>.Refused no ? no.Refusal.Code : null;

    private static string CodeIn(Letter letter) => letter.Text.Split("the code ")[1].Split('.')[0];
}
