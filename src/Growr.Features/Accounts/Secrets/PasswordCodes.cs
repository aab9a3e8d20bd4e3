using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounts;

/// <summary>
/// Makes the code with which another person chooses a password. Its maker could use it too, so the account notes the
/// maker in the same transaction. The code ends when the account is confirmed (<see cref="AdminAccounts"/>), and when
/// its maker goes (<see cref="Departure"/>).
/// </summary>
internal sealed class PasswordCodes(
    AccountsStore store, UserAccounts users, AttemptLimits limits, Outbox outbox, OneTimeCodes codes,
    DoneCommands commands, TimeProvider clock)
{
    /// <param name="user">The person who forgot the password.</param>
    /// <param name="command">A repeat gets the same code while that is stored, and never stores it again.</param>
    /// <param name="maker">An admin or an operator.</param>
    public async Task<Answer<PasswordReset>> MakeAsync(User user, CommandId command, Caller maker)
    {
        if (UserLifecycle.After(user.Status, UserStep.ResetPassword) is null)
            return UserLifecycle.Impossible(user.Status, UserStep.ResetPassword);
        if (await store.DoAsync(db => commands.HasAsync(db, command, "password code", user.Id.Value)))
            return await StoreAsync(user, command, maker);
        var limit = users.Door("reset", Contact.Stored(user.Email!));
        var made = await limits.CountAsync(limit, LockPolicy.Resend, () => StoreAsync(user, command, maker));
        outbox.Wake();
        return made;
    }

    private Task<Answer<PasswordReset>> StoreAsync(User user, CommandId command, Caller maker) =>
        store.DoAsync<Answer<PasswordReset>>(async db =>
        {
            var row = (await db.Users.FindAsync(user.Id.Value))!;
            if (UserLifecycle.After(row.Status, UserStep.ResetPassword) is null)
                return UserLifecycle.Impossible(row.Status, UserStep.ResetPassword);
            var taken = await commands.TakeAsync(db, command, "password code", row.Id);
            if (taken is Answer<bool>.Refused reused)
                return reused.Refusal;
            var channel = outbox.ChannelTo(users.ContactOf(row));
            var code = users.AskedCode(row, command);
            var hash = codes.Hash(EntityId.Of(user.Tenant, "users", row.Id), code);
            if (taken is Answer<bool>.Granted { Value: false })
            {
                var lifetime = channel is null ? ForgottenSecrets.Lifetime : UserAccounts.PasswordCodeLifetime;
                row.InvitationHash = hash;
                row.InvitationExpiresAt = clock.GetUtcNow() + lifetime;
                row.Version++;
                await AdminAccounts.NoteResetAsync(db, row, maker, clock.GetUtcNow());
                if (channel is { } mail)
                    await outbox.AddAsync(db, row, mail, user.Tenant, command);
            }
            return row.InvitationHash == hash
                ? new PasswordReset(row.InvitationExpiresAt!.Value, channel is null ? code : null, channel)
                : RepeatedCommand.AlreadyDone;
        });
}
