using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Signs people in, renews their tokens and signs them out. A session is an actor while it is used (<see cref="IdentitySession"/>) and a
/// row that outlives it; refresh tokens are good once, and one that is shown again ends its session, unless it is the same command whose answer was lost.
/// </summary>
internal sealed class Logins(AccountsStore store, AccountKeys keys, UserAccounts users, SecondFactors factors, PhoneCodes phones, SecretHasher hasher, AttemptLimits doors, SessionGateway sessions, Func<TenantId, bool> isSuspended, TimeProvider clock,
    Func<TenantId, OrganizationMove?>? moveOf = null)
{
    // Each account of a phone number has its own lock. With a shared lock, the owner of one account could reset it
    // after every two guesses at another. The first account keeps the hash and the locks that earlier releases use. A
    // national number is read in one fixed country: if it were looked up in several, the remaining tries would show
    // which numbers have accounts.

    public static readonly TimeSpan RefreshLifetime = TimeSpan.FromDays(30);

    /// <summary>
    /// Signs somebody in. Unknown contacts, wrong secrets and people who have not registered are told alike and take as long; that somebody
    /// is blocked, or that a second factor is asked for, is told only to who knows the secret. The door is open again only when all was right.
    /// </summary>
    /// <param name="contact">Of whoever signs in.</param>
    /// <param name="secret">The password or the PIN.</param>
    /// <param name="further">A code of the authenticator, or the one that was sent to the phone.</param>
    /// <param name="attempt">A repeat gets the same session.</param>
    /// <param name="organization">Where to sign in; null for the oldest account that the secret fits.</param>
    /// <param name="choice">If given, makes the refusal for a secret that fits in several organizations.</param>
    public async Task<Answer<SignedIn>> SignInAsync(
        Contact contact, string secret, string? further = null, Attempt? attempt = null, TenantId? organization = null,
        Func<IEnumerable<TenantId>, Refusal>? choice = null)
    {
        attempt ??= Attempt.New();
        // A wrong secret counts everywhere, or the tries that are left would show where somebody is a member.
        var rows = (await users.RowsAsync(contact)).Where(row => row.SecretHash is not null).DefaultIfEmpty()
            .ToDictionary(row => users.Door("login", contact, row));
        var (fits, isRepeat) = (new List<UserRow>(), false);
        var known = await doors.GuessAsync(rows.Keys, contact.IsPhone ? LockPolicy.Pin : LockPolicy.Password,
            KnownAsync, chosen => fits.Where(row => row.TotpSecret is null || (row == chosen && !MustChoose()))
                .Select(row => users.Door("login", contact, row)));
        if (known is not Answer<UserRow>.Granted { Value: var account })
            return ((Answer<UserRow>.Refused)known).Refusal;
        foreach (var row in fits) await users.RehashAsync(row, secret);
        var needsCode = phones.AreAskedOf(contact) && !isRepeat;
        if (MustChoose())
        {
            // The code proves the phone, whichever account is chosen, so one more request is enough.
            return needsCode && further is null && await phones.SendAsync(account, contact) is { Field: null } unsent
                ? unsent
                : choice!(fits.Select(row => new TenantId(row.TenantId))) with { Field = needsCode ? "otp" : null };
        }
        if (needsCode && (RefusalOf(account) ?? (further is null
                ? await phones.SendAsync(account, contact)
                : await phones.TakeAsync(fits.MaxBy(row => (row.SignInExpiresAt, row == account))!, contact, further)))
            is { } notYet) return notYet;
        return await BeginAsync(account, attempt, isRepeat);

        bool MustChoose() => choice is not null && organization is null && fits.Count > 1;

        async Task<Answer<UserRow>?> KnownAsync(ICollection<string> open)
        {
            foreach (var one in open.Select(door => rows[door] is { } own && own.MayEnter(attempt.Site) ? own : null))
                if (await hasher.IsRightAsync(one?.Id ?? "", secret, one?.SecretHash)) fits.Add(one!);
            if (fits.Find(one => one.TenantId == (organization?.Value ?? one.TenantId)) is not { } row) return null;
            // Codes are taken once: a repeat has shown its own the first time.
            var session = await store.DoAsync(async db => await db.Sessions.FindAsync(attempt.SessionId));
            isRepeat = IsLately(session);
            if (isRepeat) return fits.Find(one => one.Id == session!.UserId) is { } same ? same : NotSignedIn;
            if (row.TotpSecret is null || MustChoose()) return row;
            if (further is null)
                return new Refusal(Codes.Unauthenticated,
                    "A code of your authenticator, or a recovery code, is needed too.") { Field = "secondFactor" };
            return await factors.UseAsync(row.Id, further) ? new Answer<UserRow>.Granted(row) : null;
        }
    }

    /// <summary>What a repeated request got the first time; null when it is none, or the session went on since. For requests that hold a secret nobody can guess.</summary>
    public async Task<Answer<SignedIn>?> AgainAsync(Attempt attempt)
    {
        var found = await store.DoAsync(async db => await db.Sessions.FindAsync(attempt.SessionId) is { } row && IsLately(row) ? await db.Users.FindAsync(row.UserId) : null);
        return found is null ? null : await BeginAsync(found, attempt, isRepeat: true);
    }

    /// <summary>Asks somebody who is signed in for the secret again, before he binds himself. Wrong tries count at a door of its own, which nobody shuts from outside.</summary>
    public async Task<Answer<User>> ProveAsync(ActorId id, string secret)
    {
        if (await store.DoAsync(async db => await db.Users.FindAsync(id.Value) is { } found ? (found, users.Shown(found)) : ((UserRow, User)?)null) is not var (row, user)) return NotSignedIn;
        var policy = UserLifecycle.UsesPhone(user.Type) ? LockPolicy.Pin : LockPolicy.Password;
        var proven = await doors.GuessAsync<User>(users.ProofDoor(id), policy,
            async () => await hasher.IsRightAsync(row.Id, secret, row.SecretHash) ? new Answer<User>.Granted(user) : null);
        if (proven is Answer<User>.Granted) await users.RehashAsync(row, secret);
        return proven;
    }

    /// <summary>
    /// A new session for somebody who has just proven who he is. Who registers may do everything until the token ends, even if he needs a second factor; who then comes without
    /// one sets it up before anything else.
    /// </summary>
    public Task<Answer<SignedIn>> BeginAsync(ActorId user, Proof proof, Attempt attempt) => BeginAsync(user, proof, attempt, null);

    /// <summary>The same for somebody whose secrets were just looked at.</summary>
    /// <param name="seen">As the row was then: who changes a secret or the contact ends all sessions, and with them one that is on its way.</param>
    /// <param name="attempt">A repeat gets the same session.</param>
    /// <param name="isRepeat">No code was asked for, so it gets the first request's session or none.</param>
    public Task<Answer<SignedIn>> BeginAsync(UserRow seen, Attempt attempt, bool isRepeat = false) => BeginAsync(
        new ActorId(seen.Id), seen.TotpSecret is null ? Proof.Secret : Proof.SecondFactor, attempt, seen, isRepeat);

    private async Task<Answer<SignedIn>> BeginAsync(
        ActorId user, Proof proof, Attempt attempt, UserRow? seen, bool isRepeat = false)
    {
        var begun = await store.DoAsync<Answer<(User User, SessionToken Refresh)>>(async db =>
        {
            var (now, row) = (clock.GetUtcNow(), await db.Users.FindAsync(user.Value));
            if (RefusalOf(row) is { } refusal) return refusal;
            if (seen is not null && !OpensAlike(seen, row!)) return NotSignedIn;
            var earlier = await db.Sessions.FindAsync(attempt.SessionId);
            var isLimited = IsLimited(proof, row!.Type);
            if (IsLately(earlier))
                return (users.Shown(row), await KeepAsync(db, attempt.TokenIn(new TenantId(row.TenantId)), isLimited));
            // A code opens one session. A copy of its request gets none once that one was renewed or has ended.
            if (isRepeat) return NotSignedIn;
            if (proof == Proof.Registration && IsYoung(earlier)) return UserAccounts.CodeUsed;
            // The user's row changes, too: a block or a second factor that comes between is noticed.
            row.LastLoginAt = now;
            row.Version++;
            db.AtStoring(() => ForgetAsync(db, db.Sessions.Where(session => session.UserId == row.Id && session.ExpiresAt <= now)));
            // A client that uses an id again, long after, begins another session.
            var used = earlier is null ? attempt : Attempt.New();
            var refresh = used.TokenIn(new TenantId(row.TenantId));
            db.Sessions.Add(new SessionRow { Id = used.SessionId, UserId = row.Id, TenantId = row.TenantId, CreatedAt = now, RefreshedAt = now, ExpiresAt = now + RefreshLifetime });
            return (users.Shown(row), await KeepAsync(db, refresh, isLimited));
        });
        return begun is Answer<(User User, SessionToken Refresh)>.Granted granted
            ? await LetInAsync(granted.Value.User, granted.Value.Refresh, IsLimited(proof, granted.Value.User.Type))
            : ((Answer<(User, SessionToken)>.Refused)begun).Refusal;
    }

    /// <summary>
    /// New tokens for an old refresh token, once. The second time the session ends, for whoever has the new ones. A command that is repeated within two minutes gets the same
    /// tokens as long as they were not used: they follow from the old token and the command, so whoever stole the old one alone gets nothing.
    /// </summary>
    public async Task<Answer<SignedIn>> RefreshAsync(string text, CommandId command, TenantId? site = null)
    {
        if (!SessionToken.TryParse(text, out var token)) return NotSignedIn;
        var next = SessionToken.Of(token.Session, keys.TokenSecret("refresh", $"{token.Reveal()}\0{command.Value}"));
        var (stolen, isRepeat) = (false, false);
        var renewed = await store.DoAsync<Answer<(User User, SessionToken Refresh)>>(async db =>
        {
            (stolen, isRepeat) = (false, false);
            var (now, hash) = (clock.GetUtcNow(), token.Hash);
            var (shown, session) = (await db.RefreshTokens.FindAsync(hash), await db.Sessions.FindAsync(token.Session.Key));
            if (shown is null || session is null || shown.SessionId != session.Id || session.TenantId != token.Session.Tenant.Value || session.EndedAt is not null || now >= session.ExpiresAt || session.Version >= RefreshesMax) return NotSignedIn;
            if (site is not null && (await db.Users.FindAsync(session.UserId))?.MayEnter(site) != true)
                return NotSignedIn;
            if (shown.IsUsed)
            {
                isRepeat = now < session.RefreshedAt + Attempt.RepeatedWithin && await db.RefreshTokens.FindAsync(next.Hash) is { IsUsed: false };
                if (isRepeat && await db.Users.FindAsync(session.UserId) is { } same && RefusalOf(same) is null)
                    return (users.Shown(same), await KeepAsync(db, next, isLimited: false));
                stolen = true;
                End(session, SessionEnd.RefreshTokenReused, now);
                return NotSignedIn;
            }
            var user = await db.Users.FindAsync(session.UserId);
            if (RefusalOf(user) is { } refusal) return refusal;
            if (LacksSecondFactor(user!)) return NotSignedIn;
            shown.IsUsed = true;
            (session.RefreshedAt, session.ExpiresAt) = (now, now + RefreshLifetime);
            session.Version++;
            return (users.Shown(user!), await KeepAsync(db, next, isLimited: false));
        });
        if (stolen) await sessions.EndAsync(token.Session);
        return renewed is Answer<(User User, SessionToken Refresh)>.Granted granted
            ? await LetInAsync(granted.Value.User, granted.Value.Refresh, isRepeat: isRepeat)
            : ((Answer<(User, SessionToken)>.Refused)renewed).Refusal;
    }

    /// <summary>Somebody's sessions that are not over, oldest first.</summary>
    public Task<List<SessionRow>> ListAsync(ActorId user) => store.DoAsync(async db =>
    {
        var now = clock.GetUtcNow();
        var rows = await db.Sessions.AsNoTracking().Where(row => row.UserId == user.Value && row.EndedAt == null).ToListAsync();
        return rows.Where(row => now < row.ExpiresAt).OrderBy(row => row.CreatedAt).ThenBy(row => row.Id, StringComparer.Ordinal).ToList();
    });

    /// <summary>Ends one of somebody's own sessions. NOT_FOUND for those of others, too.</summary>
    public async Task<Answer<string>> EndAsync(ActorId user, string session, SessionEnd why)
    {
        var ended = await store.DoAsync<Answer<EntityId>>(async db =>
        {
            if (await db.Sessions.FindAsync(session) is not { } row || row.UserId != user.Value) return new Refusal(Codes.NotFound, "No such session.");
            if (row.EndedAt is null) End(row, why, clock.GetUtcNow());
            return IdOf(row);
        });
        if (ended is not Answer<EntityId>.Granted granted) return ((Answer<EntityId>.Refused)ended).Refusal;
        await sessions.EndAsync(granted.Value);
        return session;
    }

    /// <summary>Ends live sessions whose rows were ended.</summary>
    public Task EndLiveAsync(IEnumerable<EntityId> ended) => Task.WhenAll(ended.Select(sessions.EndAsync));

    /// <summary>Ends the rows of all of a user's sessions, as part of a unit of work.</summary>
    /// <returns>The sessions, whose actors are to be ended when the work is stored.</returns>
    internal static async Task<IReadOnlyList<EntityId>> EndAllAsync(
        AccountsDb db, string user, SessionEnd why, DateTimeOffset now, string? kept = null)
    {
        var rows = await db.Sessions.Where(row => row.UserId == user && (row.EndedAt == null || row.EndedBy == why)).ToListAsync();
        rows.RemoveAll(row => row.Id == kept);
        foreach (var row in rows.Where(row => row.EndedAt is null)) End(row, why, now);
        return [.. rows.Select(IdOf)];
    }

    /// <summary>What <see cref="EndAllAsync"/> ended, for a repeated command: the first one may have been cut short before the sessions themselves were ended. Those begun since go on.</summary>
    internal static async Task<IReadOnlyList<EntityId>> EndedAsync(AccountsDb db, string user, SessionEnd why) =>
        [.. (await db.Sessions.Where(row => row.UserId == user && row.EndedBy == why).ToListAsync()).Select(IdOf)];

    /// <summary>Takes away sessions that are over, with their tokens, as part of a unit of work.</summary>
    internal static async Task ForgetAsync(AccountsDb db, IQueryable<SessionRow> over)
    {
        await db.RefreshTokens.Where(token => over.Any(session => session.Id == token.SessionId)).ExecuteDeleteAsync();
        await over.ExecuteDeleteAsync();
    }

    /// <summary>Ends the sessions of all people of an organization who do not come in while it is suspended.</summary>
    public async Task EndSuspendedAsync(TenantId organization)
    {
        var ended = await store.DoAsync(async db =>
        {
            var rows = await db.Users.Where(row => row.TenantId == organization.Value
                && (row.Type == UserType.OriginatorAdmin || row.Type == UserType.Auditor)).ToListAsync();
            var sessions = new List<EntityId>();
            foreach (var row in rows)
            {
                row.Version++;      // a sign-in on its way is noticed
                sessions.AddRange(await EndAllAsync(db, row.Id, SessionEnd.OrganizationSuspended, clock.GetUtcNow()));
            }
            return sessions;
        });
        await EndLiveAsync(ended);
    }

    /// <summary>Stores the hashes of a refresh token and of its access token, as part of a unit of work.</summary>
    private async Task<SessionToken> KeepAsync(AccountsDb db, SessionToken refresh, bool isLimited)
    {
        var now = clock.GetUtcNow();
        var row = await db.RefreshTokens.FindAsync(refresh.Hash)
            ?? db.RefreshTokens.Add(new RefreshRow { Hash = refresh.Hash, SessionId = refresh.Session.Key }).Entity;
        (row.AccessHash, row.IsAccessLimited) = (AccessOf(refresh).Hash, isLimited);
        (row.AccessUsedAt, row.AccessEndsAt) = (now, now + IdentitySession.TokenLifetime);
        return refresh;
    }

    private SessionToken AccessOf(SessionToken refresh) =>
        SessionToken.Of(refresh.Session, keys.TokenSecret("access", refresh.Reveal()));

    private static bool IsLimited(Proof proof, UserType type) =>
        proof == Proof.Secret && UserLifecycle.NeedsSecondFactor(type);

    private async Task<Answer<SignedIn>> LetInAsync(User user, SessionToken refresh, bool isLimited = false, bool isRepeat = false)
    {
        var access = AccessOf(refresh);
        var grant = new SessionGrant(user.Id, user.Tenant, user.Type, isLimited) { Locale = user.Locale };
        return await sessions.BeginAsync(access, grant) is { } endsAt
            ? new SignedIn(access, endsAt, refresh, clock.GetUtcNow() + RefreshLifetime, user, isLimited, isRepeat)
            : NotSignedIn;
    }

    /// <summary>Whether a session was begun so lately that its request may be repeated, and nothing came of it since.</summary>
    private bool IsLately(SessionRow? row) => row is { EndedAt: null, Version: 0 } && IsYoung(row);

    private bool IsYoung(SessionRow? row) => clock.GetUtcNow() < row?.CreatedAt + Attempt.RepeatedWithin;

    private static bool OpensAlike(UserRow one, UserRow other) =>
        SecretHasher.SaltOf(one.SecretHash) == SecretHasher.SaltOf(other.SecretHash)
        && one.ContactHash == other.ContactHash && one.TotpSecret.AsSpan().SequenceEqual(other.TotpSecret);

    private static bool LacksSecondFactor(UserRow row) => row.TotpSecret is null && UserLifecycle.NeedsSecondFactor(row.Type);

    private static EntityId IdOf(SessionRow row) => SessionGateway.IdOf(new TenantId(row.TenantId), row.Id);

    private static void End(SessionRow row, SessionEnd why, DateTimeOffset now)
    {
        (row.EndedAt, row.EndedBy) = (now, why);
        row.Version++;
    }

    private Refusal? RefusalOf(UserRow? row) => row?.Status switch
    {
        UserStatus.Active when !row.HasOperatorRights && moveOf?.Invoke(new(row.TenantId)) is { } move =>
            move.ToRefusal(),
        UserStatus.Active => Suspension.LetsIn(row.Type) || !isSuspended(new TenantId(row.TenantId)) ? null : Suspension.Refusal,
        UserStatus.Blocked => new Refusal(Codes.UserBlocked, "This account is blocked. Ask your organization."),
        _ => NotSignedIn,
    };

    // Every quarter of an hour for a month and a half; each leaves a row.
    private const int RefreshesMax = 5_000;

    private static readonly Refusal NotSignedIn = new(Codes.Unauthenticated, "Sign in again.");
}

/// <summary>Somebody who was let in, and the two tokens that are his; whether a refresh gave him the same ones before.</summary>
internal sealed record SignedIn(SessionToken Access, DateTimeOffset AccessEndsAt, SessionToken Refresh, DateTimeOffset RefreshEndsAt, User User, bool IsLimited, bool IsRepeat);
