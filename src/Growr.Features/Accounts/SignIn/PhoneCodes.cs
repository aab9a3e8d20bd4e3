using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounts;

/// <summary>
/// Where this node sends text messages, who signs in with a PIN shows a code, too, which goes to that phone: a PIN is short, so whoever tries the usual ones at many
/// numbers finds some. The code follows from when it ends; nothing else of it is kept.
/// </summary>
/// <param name="store">Where its end is kept.</param>
/// <param name="users">Knows doors.</param>
/// <param name="doors">Count messages and wrong codes.</param>
/// <param name="outbox">Sends it.</param>
/// <param name="codes">Of this purpose alone.</param>
/// <param name="clock">Tells the time.</param>
internal sealed class PhoneCodes(AccountsStore store, UserAccounts users, AttemptLimits doors, Outbox outbox, OneTimeCodes codes, TimeProvider clock)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    /// <summary>Who signs in holds a place at the door meanwhile: a gateway that hangs must not shut it.</summary>
    private static readonly TimeSpan TakenWithin = TimeSpan.FromSeconds(3);

    internal const string MessageDoor = "sign-in message";
    internal const string CodeDoor = "sign-in code";

    public bool AreAskedOf(Contact contact) => outbox.ChannelTo(contact) == Channel.Sms;

    /// <summary>Sends a code to somebody whose PIN was right; an earlier one is worth nothing any more.</summary>
    /// <returns>What to do now: UNAUTHENTICATED, with the code. RATE_LIMITED after five without a right code, RAIL_UNAVAILABLE when it was not taken.</returns>
    public async Task<Refusal> SendAsync(UserRow user, Contact phone)
    {
        var door = users.Door(MessageDoor, phone, user);
        if (await doors.TryAsync(door, LockPolicy.SignInMessage) is Answer<SecretLock>.Refused often) return often.Refusal;
        var until = clock.GetUtcNow() + Lifetime;
        var tenant = new TenantId(user.TenantId);
        string? sender;
        try
        {
            sender = await outbox.SenderOfAsync(tenant, Channel.Sms);
            await SetAsync(user.Id, until);
        }
        catch
        {
            await doors.GiveBackAsync(door, LockPolicy.SignInMessage);
            throw;
        }
        var code = CodeOf(user, until);
        try
        {
            var letter = Letter.SignIn(user.Locale, outbox.NameOf(tenant), code) with { From = sender };
            await outbox.SendNowAsync(phone, letter,
                $"{user.Id}-{codes.Hash(SubjectOf(user), code)[..16]}", TakenWithin, tenant);
        }
        // It may have been sent all the same: the code is good, and the try counts.
        catch (UndeliveredException slow) when (slow.MayBeTaken) { }
        catch (UndeliveredException fault)
        {
            await doors.GiveBackAsync(door, LockPolicy.SignInMessage);
            if (fault.Problem == MessageProblem.Blocked) return TextMessages.Blocked;
            return new Refusal(Codes.RailUnavailable,
                "The text message with your code could not be sent. Send the same request again.") { Retryable = true };
        }
        return new Refusal(Codes.Unauthenticated, "A code was sent to your phone. Enter it too.") { Field = "otp" };
    }

    /// <summary>Takes the code that was sent, once.</summary>
    /// <returns>OTP_INVALID, and OTP_LOCKED after three wrong ones; null when it is right.</returns>
    public async Task<Refusal?> TakeAsync(UserRow user, Contact phone, string code)
    {
        var door = users.Door(CodeDoor, phone, user);
        var taken = await doors.GuessAsync(door, LockPolicy.SignInCode, () => store.DoAsync<Answer<bool>?>(async db =>
        {
            if (await db.Users.FindAsync(user.Id) is not { SignInExpiresAt: { } until } row || clock.GetUtcNow() >= until) return null;
            if (!OneTimeCodes.IsSame(codes.Hash(SubjectOf(row), CodeOf(row, until)), codes.Hash(SubjectOf(row), code))) return null;
            row.SignInExpiresAt = null;
            row.Version++;
            return true;
        }));
        if (taken is Answer<bool>.Refused no) return no.Refusal;
        // Who has PIN and phone signs in as often as he likes.
        await doors.ForgiveAsync(users.Door(MessageDoor, phone, user));
        return null;
    }

    private Task SetAsync(string user, DateTimeOffset until) => store.DoAsync(async db =>
    {
        var row = (await db.Users.FindAsync(user))!;
        row.SignInExpiresAt = until;
        row.Version++;
        return row;
    });

    private string CodeOf(UserRow user, DateTimeOffset until) => codes.Make(SubjectOf(user), new CommandId($"until:{until.ToUnixTimeMilliseconds()}"));

    private static EntityId SubjectOf(UserRow user) => EntityId.Of(new TenantId(user.TenantId), "users", user.Id);
}
