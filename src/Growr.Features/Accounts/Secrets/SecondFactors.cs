using System.Security.Cryptography;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;
using SimpleBase;

namespace Growr.Features.Accounts;

/// <summary>
/// Authenticators of people who sign in with an address: set up in two steps, so that nobody shuts himself out with one that does not work. Each code is
/// taken once, and so is each of ten recovery codes. Wrong ones count here at doors that nobody shuts from outside; at sign-in <see cref="Logins"/> counts them with wrong passwords.
/// </summary>
internal sealed class SecondFactors(AccountsStore store, AccountKeys keys, UserAccounts users, AttemptLimits doors, DoneCommands commands, TimeProvider clock)
{
    public const int RecoveryCodes = 10;

    /// <summary>The time that authenticator apps have. Only a demo's calendar differs from it.</summary>
    public TimeProvider AppClock { get; set; } = clock.Unchecked;

    public Task<bool> HasAsync(ActorId user) =>
        store.DoAsync(db => db.Users.AnyAsync(row => row.Id == user.Value && row.TotpSecret != null));

    /// <summary>Makes a secret for an authenticator. It counts for nothing until a code of it was shown.</summary>
    /// <param name="user">Whose.</param>
    /// <param name="code">A code of the one there is; null when there is none.</param>
    /// <param name="command">A repeat gets the same secret.</param>
    public Task<Answer<Authenticator>> BeginAsync(ActorId user, string? code, CommandId command) =>
        doors.GuessAsync(users.SecondFactorDoor(user), LockPolicy.Password, () => BeginOnceAsync(user, code, command), Wrong);

    /// <summary>The authenticator that a command has begun; null once it is confirmed or replaced.</summary>
    public Task<Authenticator?> PendingAsync(ActorId user, CommandId command) => store.DoAsync(async db =>
        await db.Users.FindAsync(user.Value) is { TotpPending: { } pending } row
        && keys.Open(row, "totp", pending) == SecretOf(user, command)
            ? AuthenticatorOf(row, SecretOf(user, command))
            : null);

    private string SecretOf(ActorId user, CommandId command) =>
        Totp.Text(keys.TokenSecret("authenticator", $"{user}\0{command.Value}")[..Totp.SecretBytes]);

    private Authenticator AuthenticatorOf(UserRow row, string secret) =>
        new(secret, Totp.Uri("Growr", keys.Open(row, "contact", row.Contact), secret));

    private Task<Answer<Authenticator>?> BeginOnceAsync(ActorId user, string? code, CommandId command)
    {
        var secret = SecretOf(user, command);
        return store.DoAsync<Answer<Authenticator>?>(async db =>
        {
            if (await db.Users.FindAsync(user.Value) is not { } row || UserLifecycle.UsesPhone(row.Type))
                return new Refusal(Codes.IllegalState,
                    "People who sign in by phone use a PIN, and cannot have an authenticator.");
            if (row.TotpPending is not { } pending || keys.Open(row, "totp", pending) != secret)
            {
                if (row.TotpSecret is not null && code is null) return Wrong;
                if (row.TotpSecret is not null && !await TakeAsync(db, row, code)) return null;
                row.TotpPending = keys.Seal(row, "totp", secret);
                row.Version++;
            }
            return AuthenticatorOf(row, secret);
        });
    }

    /// <summary>The authenticator works: it is asked for from now on, and all sessions end.</summary>
    /// <returns>Recovery codes, and the sessions to be ended.</returns>
    public Task<Answer<(IReadOnlyList<string> Codes, IReadOnlyList<EntityId> Ended)>> ConfirmAsync(ActorId user, string code) =>
        doors.GuessAsync(keys.Lookup("confirm second factor", user.Value), LockPolicy.Password, () => ConfirmOnceAsync(user, code), Wrong);

    private Task<Answer<(IReadOnlyList<string> Codes, IReadOnlyList<EntityId> Ended)>?> ConfirmOnceAsync(ActorId user, string code)
    {
        var recovery = Enumerable.Range(0, RecoveryCodes).Select(_ => NewRecovery()).ToList();
        return store.DoAsync<Answer<(IReadOnlyList<string>, IReadOnlyList<EntityId>)>?>(async db =>
        {
            var now = clock.GetUtcNow();
            if (await db.Users.FindAsync(user.Value) is not { TotpPending: { } pending } row)
                return new Refusal(Codes.IllegalState,
                    "No authenticator is being set up. Call `beginSecondFactor` first.");
            if (Totp.StepOf(SecretIn(row, pending), code, AuthenticatorTime, -1) is not { } step) return null;
            (row.TotpSecret, row.TotpPending, row.TotpStep) = (pending, null, step);
            row.Version++;
            db.RecoveryCodes.RemoveRange(await db.RecoveryCodes.Where(old => old.UserId == row.Id).ToListAsync());
            db.RecoveryCodes.AddRange(recovery.Select(text => new RecoveryRow { Hash = Hash(row, text), UserId = row.Id }));
            return new Answer<(IReadOnlyList<string>, IReadOnlyList<EntityId>)>.Granted((recovery, await Logins.EndAllAsync(db, row.Id, SessionEnd.SecondFactorChanged, now)));
        });
    }

    /// <summary>Takes a code of somebody's authenticator, or one of his recovery codes, once.</summary>
    public Task<bool> UseAsync(string user, string code) =>
        store.DoAsync(async db => await db.Users.FindAsync(user) is { TotpSecret: not null } row && await TakeAsync(db, row, code));

    /// <summary>The same in a session, where wrong codes count as those for replacing the authenticator do.</summary>
    public Task<Answer<bool>> ProveAsync(ActorId user, string code) =>
        doors.GuessAsync<bool>(users.SecondFactorDoor(user), LockPolicy.Password,
            async () => await UseAsync(user.Value, code) ? new Answer<bool>.Granted(true) : null, Wrong);

    /// <summary>Whether an authenticator was set up since an instant. The sessions that this has ended show it.
    /// </summary>
    public Task<bool> IsNewerThanAsync(ActorId user, DateTimeOffset instant) => store.DoAsync(db => db.Sessions.AnyAsync(
        row => row.UserId == user.Value && row.EndedBy == SessionEnd.SecondFactorChanged && row.EndedAt > instant));

    /// <summary>Somebody lost the authenticator and the recovery codes: signing in takes the password alone, until he sets up another one. Who may say so is decided before.</summary>
    /// <returns>Who it is, and the sessions to be ended; the same for a repeated command.</returns>
    public async Task<Answer<(User User, IReadOnlyList<EntityId> Ended)>> TakeAwayAsync(
        ActorId user, CommandId command, Caller? by = null)
    {
        var taken = await TakeAwayOnceAsync(user, command, by);
        // Wrong codes of the one that is gone may have shut it.
        if (taken is Answer<(User, IReadOnlyList<EntityId>)>.Granted) await doors.ForgiveAsync(users.SecondFactorDoor(user));
        return taken;
    }

    private Task<Answer<(User User, IReadOnlyList<EntityId> Ended)>> TakeAwayOnceAsync(
        ActorId user, CommandId command, Caller? by) =>
        store.DoAsync<Answer<(User, IReadOnlyList<EntityId>)>>(async db =>
    {
        if (await db.Users.FindAsync(user.Value) is not { } row) return new Refusal(Codes.NotFound, "No such user.");
        var taken = await commands.TakeAsync(db, command, "take second factor away", user.Value);
        if (taken is Answer<bool>.Refused reused) return reused.Refusal;
        if (taken is Answer<bool>.Granted { Value: true }) return new Answer<(User, IReadOnlyList<EntityId>)>.Granted((users.Shown(row), await Logins.EndedAsync(db, row.Id, SessionEnd.SecondFactorChanged)));
        (row.TotpSecret, row.TotpPending) = (null, null);
        await AdminAccounts.NoteResetAsync(db, row, by, clock.GetUtcNow());
        row.Version++;
        db.RecoveryCodes.RemoveRange(await db.RecoveryCodes.Where(old => old.UserId == row.Id).ToListAsync());
        return new Answer<(User, IReadOnlyList<EntityId>)>.Granted((users.Shown(row), await Logins.EndAllAsync(db, row.Id, SessionEnd.SecondFactorChanged, clock.GetUtcNow())));
    });

    private async Task<bool> TakeAsync(AccountsDb db, UserRow row, string? code)
    {
        if (code is null || row.TotpSecret is not { } secret) return false;
        if (Totp.StepOf(SecretIn(row, secret), code.Trim(), AuthenticatorTime, row.TotpStep ?? -1) is { } step)
        {
            row.TotpStep = step;
            row.Version++;
            return true;
        }
        if (await db.RecoveryCodes.FindAsync(Hash(row, code)) is not { } recovery) return false;
        db.RecoveryCodes.Remove(recovery);
        return true;
    }

    private DateTimeOffset AuthenticatorTime => AppClock.GetUtcNow();

    private byte[] SecretIn(UserRow row, byte[] box) => Totp.Secret(keys.Open(row, "totp", box));

    private string Hash(UserRow user, string code) => keys.Of(user.TenantId).Lookup(
        $"recovery {user.Id}", new string([.. code.Where(char.IsAsciiLetterOrDigit)]).ToUpperInvariant());

    /// <summary>60 bits: nobody guesses one, even if nobody counted his tries.</summary>
    private static string NewRecovery() => string.Join('-', Base32.Crockford.Encode(RandomNumberGenerator.GetBytes(RecoveryBytes))[..Input.RecoveryCodeLength].Chunk(4).Select(part => new string(part)));

    private const int RecoveryBytes = 8;

    private static readonly Refusal Wrong = new(Codes.OtpInvalid, "That code is wrong or has already been used.");
}

/// <summary>The secret for an authenticator app.</summary>
/// <param name="Secret">The secret in base32, to type into the app.</param>
/// <param name="Uri">The same secret as an otpauth address, to show as a QR code.</param>
internal sealed record Authenticator(string Secret, string Uri)
{
    public override string ToString() => "authenticator";
}
