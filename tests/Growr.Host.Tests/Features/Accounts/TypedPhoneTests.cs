using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

public sealed class TypedPhoneTests
{
    [Theory]
    [InlineData("+254 711 100 003")]
    [InlineData("+254-711-100003")]
    [InlineData("+254 (0)711 100003")]
    [InlineData("+2540711100003")]
    [InlineData("00254711100003")]
    [InlineData("254711100003")]
    [InlineData("0711100003")]
    [InlineData(" \u202A+254 711 100003\u202C ")]
    [InlineData("٠٧١١ ١٠٠ ٠٠٣")]
    public void A_number_is_the_same_however_it_is_typed(string typed) =>
        Assert.Equal("+254711100003", Contact.Phone(typed, "KE")?.Value);

    [Theory]
    [InlineData("+39 06 1234 5678", "+390612345678")]
    [InlineData("+225 07 01 02 03 04", "+2250701020304")]
    [InlineData("+229 01 97 00 00 00", "+2290197000000")]
    public void A_zero_stays_where_it_belongs_to_the_number(string typed, string number) =>
        Assert.Equal(number, Contact.Phone(typed)?.Value);

    [Theory]
    [InlineData("0711100003", null)]
    [InlineData("254711100003", null)]
    [InlineData("+254 711 100003 / 0722 000000", "KE")]
    [InlineData("+254711100003 ext 5", "KE")]
    [InlineData("0711 GOATS 3", "KE")]
    [InlineData("+2547111", "KE")]
    [InlineData("+999711100003", "KE")]
    [InlineData("", "KE")]
    public void What_cannot_be_a_number_or_needs_a_country_is_refused(string typed, string? country) =>
        Assert.Null(Contact.Phone(typed, country));

    [Theory]
    [InlineData("+2540711100009")]
    [InlineData("+254711100009")]
    [InlineData("+254 711 100 009")]
    public async Task Somebody_registered_by_an_earlier_release_with_a_zero_too_many_comes_in(string typed)
    {
        await using var world = await PostedWorld.OpenAsync();
        var stored = Contact.Stored("+2540711100009");
        var user = Assert
            .IsType<Answer<Invited>.Granted>(
                await world.Invitations.InviteAsync(
                    UserType.Borrower,
                    PostedWorld.Coop,
                    "Some One",
                    stored,
                    "en",
                    new ActorId("admin"),
                    PostedWorld.Coop,
                    new CommandId("i1")
                )
            )
            .Value.User;
        var known = (await world.Users.KnownAsync(typed))!;
        Assert.IsType<Answer<User>.Granted>(
            await world.Users.RegisterAsync(known, [UserType.Borrower], world.Code(user, "i1"), "4829", Attempt.New())
        );
        Assert.Equal(user.Id, (await world.Users.FindAsync((await world.Users.KnownAsync(typed))!))?.Id);
        Assert.Equal("+254711100009", known.Reached);
    }

    [Fact]
    public async Task Accounts_of_an_earlier_release_stay_apart_whatever_their_numbers_are()
    {
        await using var world = await PostedWorld.OpenAsync();
        foreach (var number in (string[])["+2540711100009", "+254711100009", "+25471110"])
            await world.Invitations.InviteAsync(
                UserType.Borrower,
                PostedWorld.Coop,
                number,
                Contact.Stored(number),
                "en",
                new ActorId("admin"),
                PostedWorld.Coop,
                new CommandId(number[1..])
            );
        foreach (var number in (string[])["+2540711100009", "+254711100009", "+25471110"])
            Assert.Equal(number, (await world.Users.FindAsync((await world.Users.KnownAsync(number))!))?.Name);
    }

    [Theory]
    [InlineData("amina@coop\u200B.example")]
    [InlineData("am\u00ADina@coop.example")]
    public void An_address_with_a_character_that_nobody_sees_is_refused(string typed) =>
        Assert.Null(Contact.Email(typed));
}
