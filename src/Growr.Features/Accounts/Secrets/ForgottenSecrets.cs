using System.Security.Cryptography;
using System.Text;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// New secrets for people who forgot theirs. A PIN takes two: whoever serves them asks for a code, which goes to their phone, and with it they choose; who may ask for whom is
/// decided before. Who has a password asks himself (<see cref="Invitations.AskAsync"/>). Until then the old secret opens, so that nobody is shut out by somebody else.
/// </summary>
internal sealed class ForgottenSecrets(AccountsStore store, UserAccounts users, AttemptLimits doors, Outbox outbox, OneTimeCodes codes, TimeProvider clock)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    /// <summary>Whether this node can send the code itself.</summary>
    public bool Reaches(Contact phone) => outbox.ChannelTo(phone) is not null;

    /// <summary>Makes a code for a new PIN; one that was made before is worth nothing any more.</summary>
    /// <returns>The same for a repeated command. RATE_LIMITED after three in a day.</returns>
    public async Task<Answer<PinReset>> AskAsync(User user, TenantId from, CommandId command, ActorId by)
    {
        var contact = Contact.Stored(user.SignsInWith!);
        var subject = EntityId.Of(user.Tenant, "users", user.Id.Value);
        var before = await store.DoAsync(db => db.Users.AsNoTracking().SingleAsync(row => row.Id == user.Id.Value));
        // With another PIN the same command makes another code: who saw one used cannot have it count again.
        var made = new CommandId(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{command}\0{before.SecretHash}"))));
        var (channel, code) = (outbox.ChannelTo(contact), codes.Make(subject, made));
        var hash = codes.Hash(subject, code);
        if (before.InvitationHash == hash && before.InvitationExpiresAt is { } until) return new PinReset(until, channel is null ? code : null, channel);
        if (UserLifecycle.After(user.Status, UserStep.ResetPin) is null) return UserLifecycle.Impossible(user.Status, UserStep.ResetPin);
        var door = users.Door("reset", contact, before);
        var answer = await doors.CountAsync(door, LockPolicy.Resend, () => store.DoAsync<Answer<PinReset>>(async db =>
        {
            var row = (await db.Users.FindAsync(user.Id.Value))!;
            if (UserLifecycle.After(row.Status, UserStep.ResetPin) is null) return UserLifecycle.Impossible(row.Status, UserStep.ResetPin);
            var expiresAt = clock.GetUtcNow() + Lifetime;
            (row.InvitationHash, row.InvitationExpiresAt) = (hash, expiresAt);
            await AdminAccounts.NoteAsync(db, row, by, clock.GetUtcNow());
            row.Version++;
            if (channel is { } way) await outbox.AddAsync(db, row, way, from, made);
            return new PinReset(expiresAt, channel is null ? code : null, channel);
        }));
        if (answer is not Answer<PinReset>.Granted) return answer;
        // The lock was that of the old code.
        await doors.ForgiveAsync(users.Door("otp", contact, before));
        outbox.Wake();
        return answer;
    }

    /// <summary>Somebody with the code chooses a PIN or a password. All sessions end, and the door that wrong ones have shut is open again; a second factor stays.</summary>
    /// <returns>Who it is, and the sessions to be ended.</returns>
    public async Task<Answer<(User User, IReadOnlyList<EntityId> Ended)>> ChooseAsync(
        Contact contact, string code, string secret, Attempt attempt, IReadOnlyList<ActorId>? keptKeys = null)
    {
        var (step, why) = contact.IsPhone ? (UserStep.ResetPin, SessionEnd.PinReset) : (UserStep.ResetPassword, SessionEnd.PasswordReset);
        var types = Enum.GetValues<UserType>().Where(type => UserLifecycle.UsesPhone(type) == contact.IsPhone).ToList();
        var proven = await users.ProveCodeAsync(contact, types, step, code, secret, attempt.From, attempt.Site);
        if (proven is Answer<UserRow>.Refused wrong) return await UnlessRepeatedAsync(wrong.Refusal);
        var invited = ((Answer<UserRow>.Granted)proven).Value;
        var secretHash = await users.HashAsync(new(invited.TenantId), invited.Id, secret);
        var chosen = await store.DoAsync<Answer<(User, IReadOnlyList<EntityId>)>>(async db =>
        {
            if (await users.UseCodeAsync(db, invited, step, secretHash, attempt) is Answer<UserRow>.Refused no) return no.Refusal;
            var row = (await db.Users.FindAsync(invited.Id))!;
            foreach (var end in users.PasswordSteps)
                await end(db, row, keptKeys, clock.GetUtcNow());
            if (contact.IsPhone) row.PinResetAt = clock.GetUtcNow();
            // The maker of the code may have used it after somebody checked the account for its confirmation.
            if (row is { Type: UserType.OriginatorAdmin or UserType.Auditor, SetUpBy.Length: > 0 })
                row.ProfileVersion++;
            return new Answer<(User, IReadOnlyList<EntityId>)>.Granted((users.Shown(row), await Logins.EndAllAsync(db, row.Id, why, clock.GetUtcNow())));
        });
        if (chosen is Answer<(User, IReadOnlyList<EntityId>)>.Refused late)
            return await UnlessRepeatedAsync(late.Refusal);
        await users.SecretChosenAsync(invited, contact);
        await doors.ForgiveAsync(users.ProofDoor(new ActorId(invited.Id)));
        return chosen;

        // A copy of this request may have used the code: earlier, or while the secret was hashed.
        async Task<Answer<(User, IReadOnlyList<EntityId>)>> UnlessRepeatedAsync(Refusal refusal)
        {
            if (await users.DoneByAsync(contact, attempt, refusal) is not Answer<User>.Granted { Value: var done })
                return refusal;
            return (done, await store.DoAsync(db => Logins.EndedAsync(db, done.Id.Value, why)));
        }
    }
}

/// <summary>A code for a new PIN was made.</summary>
/// <param name="ExpiresAt">When the code expires.</param>
/// <param name="Otp">The code, if this node cannot send it: hand it over yourself. Null otherwise.</param>
/// <param name="SentBy">How the code was sent; null if this node cannot send it.</param>
internal sealed record PinReset(DateTimeOffset ExpiresAt, string? Otp, Channel? SentBy)
{
    public override string ToString() => "code for a new PIN";
}
