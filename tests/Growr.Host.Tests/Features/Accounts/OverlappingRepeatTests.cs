using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

/// <summary>A client that gets no answer in time sends its request again while the first one is under way.</summary>
public sealed class OverlappingRepeatTests
{
    private const string Password = "nine goats under the tree";
    private static readonly Contact Email = Contact.Email("amina@coop.example")!;

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public async Task An_invitation_code_works_for_all_copies_of_one_request(bool isSame, int granted)
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        var code = await InviteAsync(world);
        Assert.Equal(granted, await GrantedAsync(isSame, attempt => RegisterAsync(world, code, attempt)));
    }

    [Theory]
    [InlineData(true, 2)]
    [InlineData(false, 1)]
    public async Task A_code_for_a_new_password_works_for_all_copies_of_one_request(bool isSame, int granted)
    {
        await using var world = await PostedWorld.OpenAsync(sendsMail: true);
        await RegisterAsync(world, await InviteAsync(world), Attempt.New());
        await world.Invitations.AskAsync(Email, Attempt.New());
        await world.Outbox.DeliverDueAsync(Channel.Email, default);
        var code = world.Mail.Sent[^1].Text.Split("the code ")[1].Split('.')[0];
        Assert.Equal(granted, await GrantedAsync(isSame, one => world.Secrets.ChooseAsync(Email, code, Password, one)));
    }

    private static async Task<string> InviteAsync(PostedWorld world) =>
        world.Code((await world.InviteAsync("invite", Email.Value)).User, "invite");

    private static Task<Answer<User>> RegisterAsync(PostedWorld world, string code, Attempt attempt) =>
        world.Users.RegisterAsync(Email, [UserType.OriginatorAdmin], code, Password, attempt);

    // The second finds the code unused while the password of the first is hashed.
    private static async Task<int> GrantedAsync<T>(bool isSame, Func<Attempt, Task<Answer<T>>> send)
    {
        var first = Attempt.New();
        var answers = await Task.WhenAll(send(first), send(isSame ? first : Attempt.New()));
        Assert.All(answers.OfType<Answer<T>.Refused>(), no => Assert.Equal(Codes.OtpInvalid, no.Refusal.Code));
        return answers.Count(answer => answer is Answer<T>.Granted);
    }
}
