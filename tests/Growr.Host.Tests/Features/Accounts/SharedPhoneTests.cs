using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core;
using Growr.Features.Erasures;
using Growr.Host.Tests.Features.Accounts.Delivery;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Accounts;

/// <summary>One phone number has accounts in two organizations of a node.</summary>
public sealed class SharedPhoneTests(LendingHouse house) : IAsyncLifetime
{
    private const string Pin = "4829", OtherPin = "7305", WrongPin = "9164";

    private static int _phones;

    private readonly string _phone = NewPhone();
    private Lender _first = null!, _second = null!;
    private User _older = null!;

    public async ValueTask InitializeAsync()
    {
        var stranger = await house.Stranger.DataAsync("{ me { organizationId } }");
        _first = new(house.Gate, new(house.Organization));
        _second = new(house.Gate, new(LendingHouse.TextOf(stranger, "me", "organizationId")));
        _older = await JoinAsync(_first, Pin);
    }

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task The_PIN_finds_the_account_and_costs_the_other_one_no_try()
    {
        var newer = await JoinAsync(_second, OtherPin);
        Assert.NotEqual(_older.Did, newer.Did);
        for (var times = 0; times < 4; times++)
            Assert.Equal(newer.Id, await SignInAsync(OtherPin, offersChoice: true));
        Assert.Equal(_older.Id, await SignInAsync(Pin, offersChoice: true));
        Assert.Equal(Codes.PinInvalid, (await RefusalAsync(SignInAsync(Pin, _second.Tenant))).Code);
    }

    [Fact]
    public async Task One_PIN_for_both_opens_the_older_account_unless_the_client_chooses()
    {
        var newer = await JoinAsync(_second, Pin);
        Assert.Equal(_older.Id, await SignInAsync(Pin));
        Assert.Equal([$"{_first.Tenant}: Kisumu", $"{_second.Tenant}: Nakuru"],
            (await RefusalAsync(SignInAsync(Pin, offersChoice: true))).Reasons.AsEnumerable());
        Assert.Equal(newer.Id, await SignInAsync(Pin, _second.Tenant, offersChoice: true));
    }

    [Fact]
    public async Task Wrong_PINs_lock_both_and_nothing_at_one_lender_unlocks_the_other()
    {
        var newer = await JoinAsync(_second, OtherPin);
        foreach (var code in (string[])[Codes.PinInvalid, Codes.PinInvalid, Codes.PinLocked])
            Assert.Equal(code, (await RefusalAsync(SignInAsync(WrongPin))).Code);
        Assert.Equal(Codes.PinLocked, (await RefusalAsync(SignInAsync(OtherPin))).Code);
        await ResetAsync(_second, Pin);
        Assert.Equal(newer.Id, await SignInAsync(Pin));
        await _second.DoAsync(new EraseUser(UserId: newer.Id));
        Assert.Equal(Codes.PinLocked, (await RefusalAsync(SignInAsync(Pin))).Code);
    }

    [Fact]
    public async Task Choosing_PINs_at_one_lender_is_no_way_to_guess_at_the_other()
    {
        for (var times = 0; times < 6; times++)
            await _second.DoAsync(new EraseUser(UserId: (await JoinAsync(_second, $"730{times}")).Id));
        Assert.Equal(Codes.PinLocked, (await RefusalAsync(SignInAsync(Pin))).Code);
    }

    [Fact]
    public async Task Each_office_has_its_own_resets_and_its_own_lock_for_their_codes()
    {
        await JoinAsync(_second, OtherPin);
        var code = "";
        for (var times = 0; times < 3; times++)
            code = (await _first.DoAsync(new ResetPIN(_phone))).Otp!;
        for (var times = 0; times < 3; times++)
            await RefusalAsync(_first.DoAsync(new SetPIN(_phone, Guess.Wrong(code), WrongPin), Caller.Public));
        await ResetAsync(_second, OtherPin);
        await RefusalAsync(_first.DoAsync(new SetPIN(_phone, code, WrongPin), Caller.Public));
        Assert.Equal(_older.Id, await SignInAsync(Pin));
    }

    [Fact]
    public async Task A_member_moves_to_the_number_and_stays_when_its_older_account_is_erased()
    {
        var moved = await JoinAsync(_second, Pin, NewPhone());
        var asked = await _second.DoAsync(new RequestContactChange(moved.Id, _phone));
        await _second.DoAsync(new ChangeContact(moved.Id, _phone, asked.Otp!));
        Assert.Equal(_older.Id, await SignInAsync(Pin));
        await _first.DoAsync(new EraseUser(UserId: _older.Id));
        Assert.Equal(moved.Id, await SignInAsync(Pin, offersChoice: true));
        await _second.DoAsync(new EraseUser(UserId: moved.Id));
        Assert.Empty(await house.Gate.Get<UserAccounts>().AllAsync(Contact.Phone(_phone)!));
    }

    [Fact]
    public async Task An_imported_member_shares_a_number_with_another_lender()
    {
        await using var world = await PostedWorld.OpenAsync();
        var (phone, other) = (Contact.Phone(_phone)!, new TenantId("other"));
        await world.InviteAsync("first", _phone);
        await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        await world.Imports.TakeAsync(other, new("admin"), [new("Amina", phone, [phone], new("7", null, null))], "en", true, false);
        await world.Outbox.DeliverDueAsync(Channel.Sms, default);
        Assert.Contains("Register with this number", world.Post.Sent[1].Text);
        Assert.Equal([PostedWorld.Coop, other], (await world.Users.AllAsync(phone)).Select(user => user.Tenant));
    }

    [Fact]
    public async Task Rare_typing_errors_at_one_lender_do_not_add_up_at_the_other()
    {
        await using var world = await PostedWorld.OpenAsync();
        var doors = new AttemptLimits(world.Store, world.Clock);
        for (var day = 0; day < 7; day++)
        {
            world.Clock.Now += TimeSpan.FromDays(1);
            var answer = day % 3 == 0 ? null : new Answer<bool>.Granted(true);
            await doors.GuessAsync<bool>(
                ["a", "b"], LockPolicy.Pin, _ => Task.FromResult<Answer<bool>?>(answer), _ => ["b"]);
        }
        Assert.Null(await doors.LookAsync("a", LockPolicy.Pin));
    }

    private static string NewPhone() => $"+25473847{Interlocked.Increment(ref _phones):D4}";

    private static async Task<Refusal> RefusalAsync(Task call) =>
        (await Assert.ThrowsAsync<RefusedError>(() => call)).Refusal;

    private async Task<User> JoinAsync(Lender lender, string pin, string? phone = null)
    {
        phone ??= _phone;
        var invited =
            await lender.DoAsync(new AddMember(new() { Type = UserType.Borrower, Name = "Some One", Phone = phone }));
        var user = (await lender.DoAsync(new RegisterBorrower(phone, invited.Otp!, pin), Caller.Public)).User;
        Assert.Equal(invited.User.Id, user.Id);
        return user;
    }

    /// <summary>The answer is lost once, and the repeat must find the same account.</summary>
    private async Task ResetAsync(Lender lender, string pin)
    {
        var set = new SetPIN(_phone, (await lender.DoAsync(new ResetPIN(_phone))).Otp!, pin);
        for (var times = 0; times < 2; times++)
            Assert.Equal(lender.Tenant, (await house.Gate.DoAsync(Caller.Public, "set", set)).User.Tenant);
    }

    private async Task<ActorId> SignInAsync(string pin, TenantId? lender = null, bool? offersChoice = null) =>
        (await _first.DoAsync(new LoginByPhone(_phone, pin, null, lender, offersChoice), Caller.Public)).User.Id;
}
