using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounts;

/// <summary>
/// Changes your own password or PIN. Your other sessions end, and so does any code for a new password or PIN.
/// </summary>
/// <param name="CurrentSecret">Your password or PIN until now.</param>
/// <param name="Secret">The new one.</param>
/// <param name="KeptKeys">The IDs of your API keys that stay; all others are revoked. It is needed if you have one.
/// </param>
[OwnAccount, TakesSecret, Essential, OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record ChangeSecret(string CurrentSecret, string Secret, ImmutableArray<ActorId>? KeptKeys = null)
    : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        var store = call.Get<AccountsStore>();
        var user = await call.SelfOrAsync(null);
        var why = UserLifecycle.UsesPhone(user.Type) ? SessionEnd.PinReset : SessionEnd.PasswordReset;
        // After a crash the secret may be stored already, while the other sessions are still live.
        if (!await store.DoAsync(db => call.Get<DoneCommands>().HasAsync(db, call.Command, "secret", user.Id.Value)))
            await ChangeAsync(call, user, why);
        await call.Get<Logins>().EndLiveAsync(await store.DoAsync(db => Logins.EndedAsync(db, user.Id.Value, why)));
        return true;
    }

    private async Task ChangeAsync(Call call, User user, SessionEnd why)
    {
        var users = call.Get<UserAccounts>();
        var contact = Contact.Stored(user.SignsInWith!);
        var secret = contact.IsPhone ? Input.NewPin(Secret) : Secret;
        if (UserAccounts.SecretFault(contact, secret) is { } weak)
            throw new RefusedError(weak with { Field = "secret" });
        var current = contact.IsPhone ? Input.Pin(CurrentSecret) : CurrentSecret;
        if (secret == current)
            throw RefusedError.Invalid("secret", "This is the same as before. Choose another one.");
        if (await call.Get<Logins>().ProveAsync(user.Id, current) is Answer<User>.Refused wrong)
            throw new RefusedError(wrong.Refusal with { Field = "currentSecret" });
        var hash = await users.HashAsync(user.Tenant, user.Id.Value, secret);
        var stored = await call.Get<AccountsStore>().DoAsync(db => StoreAsync(call, db, hash, why));
        await users.SecretChosenAsync(stored.OrThrow(), contact);
    }

    private async Task<Answer<UserRow>> StoreAsync(Call call, AccountsDb db, string hash, SessionEnd why)
    {
        var row = (await db.Users.FindAsync(call.User.Value))!;
        // A reset or a block during the hashing has ended this session, and must not be overwritten.
        if (row.Status != UserStatus.Active
            || await db.Sessions.FindAsync(call.Caller.Session) is { EndedAt: not null })
            return new Refusal(Codes.Unauthenticated, "Sign in again.");
        if (await call.Get<DoneCommands>().TakeAsync(db, call.Command, "secret", row.Id) is Answer<bool>.Refused reused)
            return reused.Refusal;
        foreach (var step in call.Get<UserAccounts>().PasswordSteps)
            await step(db, row, KeptKeys, call.Now);
        row.SecretHash = hash;
        row.EndCode();
        await Logins.EndAllAsync(db, row.Id, why, call.Now, kept: call.Caller.Session);
        return row;
    }
}
