using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

public sealed partial class PhoneCodesTests
{
    private static readonly Contact Phone = Contact.Phone("+254700000001")!;

    [Fact]
    public async Task A_code_goes_to_the_phone_and_is_good_once_and_for_ten_minutes()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        var first = await SentAsync(world, user);
        Assert.Null(await world.Phones.TakeAsync(user, Phone, first));
        Assert.Equal(Codes.OtpInvalid, (await world.Phones.TakeAsync(user, Phone, first))?.Code);
        var late = await SentAsync(world, user);
        world.Clock.Now += PhoneCodes.Lifetime;
        Assert.Equal(Codes.OtpInvalid, (await world.Phones.TakeAsync(user, Phone, late))?.Code);
        var old = await SentAsync(world, user);
        world.Clock.Now += TimeSpan.FromSeconds(1);
        var last = await SentAsync(world, user);
        Assert.Equal(Codes.OtpLocked, (await world.Phones.TakeAsync(user, Phone, old))?.Code);        // the third wrong one
        Assert.Equal(Codes.OtpLocked, (await world.Phones.TakeAsync(user, Phone, last))?.Code);
        world.Clock.Now += LockPolicy.SignInCode.FirstWait;
        Assert.Equal(Codes.OtpInvalid, (await world.Phones.TakeAsync(user, Phone, last))?.Code);      // too old by now
    }

    [Fact]
    public async Task Who_has_a_pin_has_five_messages_sent_in_an_hour_and_no_more()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        for (var i = 0; i < 5; i++) await SentAsync(world, user);
        Assert.Equal(Codes.RateLimited, (await world.Phones.SendAsync(user, Phone)).Code);
        world.Clock.Now += TimeSpan.FromHours(1);
        await SentAsync(world, user);
    }

    [Fact]
    public async Task Who_signs_in_rightly_is_never_shut_out()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        for (var i = 0; i < 12; i++)
        {
            Assert.Null(await world.Phones.TakeAsync(user, Phone, await SentAsync(world, user)));
            world.Clock.Now += TimeSpan.FromMinutes(1);
        }
    }

    [Fact]
    public async Task A_message_that_is_not_taken_is_told()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        world.Post.Fault = () => new UndeliveredException("gone", isFinal: false);
        var refusal = await world.Phones.SendAsync(user, Phone);
        Assert.Equal((Codes.RailUnavailable, true), (refusal.Code, refusal.Retryable));
        // Who does as he is told is not shut out for it.
        for (var i = 0; i < 10; i++) Assert.Equal(Codes.RailUnavailable, (await world.Phones.SendAsync(user, Phone)).Code);
        world.Post.Fault = null;
        await SentAsync(world, user);
    }

    [Fact]
    public async Task A_slow_gateway_holds_nobody_up_for_long_and_what_it_sends_is_good_and_counts()
    {
        await using var world = await PostedWorld.OpenAsync();
        var user = await RegisteredAsync(world);
        for (var i = 0; i < 4; i++) await SentAsync(world, user);
        world.Post.IsSlow = true;
        var code = await SentAsync(world, user).WaitAsync(TimeSpan.FromSeconds(15), TestContext.Current.CancellationToken);     // the gateway itself may take 20
        Assert.Equal(Codes.RateLimited, (await world.Phones.SendAsync(user, Phone)).Code);
        Assert.Null(await world.Phones.TakeAsync(user, Phone, code));
    }

    private static async Task<UserRow> RegisteredAsync(PostedWorld world)
    {
        var user = (await world.InviteAsync("i1")).User;
        Assert.IsType<Answer<User>.Granted>(await world.Users.RegisterAsync(Phone, [UserType.Borrower], world.Code(user, "i1"), "4829", Attempt.New()));
        return await world.RowAsync(user);
    }

    private static async Task<string> SentAsync(PostedWorld world, UserRow user)
    {
        var before = world.Post.Sent.Count;
        var refusal = await world.Phones.SendAsync(user, Phone);
        Assert.Equal((Codes.Unauthenticated, "otp"), (refusal.Code, refusal.Field));
        Assert.Equal(before + 1, world.Post.Sent.Count);
        return SixDigits().Match(world.Post.Sent[^1].Text).Value;
    }

    [GeneratedRegex("[0-9]{6}")]
    private static partial Regex SixDigits();
}
