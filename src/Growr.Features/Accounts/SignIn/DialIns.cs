using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// How people come in by USSD. The network vouches for the number, so a PIN is enough, behind the same locks as
/// everywhere. A code and a new PIN come on different screens, and neither is kept in between: the row as it was when
/// the code was proven stands for the one, and its hash for the other.
/// </summary>
internal sealed class DialIns(
    AccountsStore store, UserAccounts users, SecretHasher hasher, AttemptLimits doors, TimeProvider clock)
{
    private readonly RecentPins _pins = new(hasher, clock);
    private readonly Func<AccountsDb, string, IAsyncEnumerable<Dialler>> _byHash = EF.CompileAsyncQuery(
        (AccountsDb db, string hash) => db.Set<UserRow>()
            .Where(row => row.ContactHash == hash || row.SharedHash == hash)
            .OrderBy(row => row.SharedHash != null).ThenBy(row => row.CreatedAt).ThenBy(row => row.Id)
            .Select(row => new Dialler(row.Id, row.TenantId, row.Status, row.SecretHash)));

    /// <summary>The accounts of a number, oldest first. It is asked with every request.</summary>
    public Task<List<Dialler>> FindAsync(string phone) => store.DoAsync<List<Dialler>>(async db =>
    {
        foreach (var form in TypedPhone.StoredForms(phone, phone))
            if (await _byHash(db, users.ContactHash(Contact.Stored(form))).ToListAsync() is [_, ..] found)
                return found;
        return [];
    });

    public async Task<Greeting> GreetAsync(ActorId id)
    {
        var row = await RowAsync(id);
        return new(users.Shown(row), await doors.LookAsync(DoorOf(row), LockPolicy.Pin),
            HasCode: row.InvitationHash is not null && clock.GetUtcNow() < row.InvitationExpiresAt,
            HasSecondFactor: row.TotpSecret is not null);
    }

    /// <summary>Finds those among some accounts of one number that a PIN opens.</summary>
    public async Task<Answer<List<DialledIn>>> MatchAsync(IEnumerable<ActorId> ids, string pin)
    {
        var rows = (await Task.WhenAll(ids.Select(RowAsync))).Where(TakesPin).ToDictionary(DoorOf);
        if (rows.Count == 0)
            return NotSignedIn;
        var (right, locked) = (new List<string>(), new List<string>());
        var answer = await doors.GuessAsync<List<DialledIn>>(rows.Keys, LockPolicy.Pin, async open =>
        {
            locked.AddRange(rows.Keys.Except(open));
            foreach (var door in open)
                if (await _pins.IsRightAsync(rows[door].Id, pin, rows[door].SecretHash))
                    right.Add(door);
            return right is [] ? null : new Answer<List<DialledIn>>.Granted(right.ConvertAll(door => In(rows[door])));
        }, _ => right);
        foreach (var door in right)
            await users.RehashAsync(rows[door], pin);
        // The PIN may be right for a locked account. The network has proven the number, so its owner may know that.
        return right is [] && locked is [var first, ..] && await doors.LookAsync(first, LockPolicy.Pin) is { } wait
            ? wait
            : answer;
    }

    /// <summary>The account whose PIN has matched in another dialogue, unless it has changed since.</summary>
    public async Task<Answer<DialledIn>> MatchedAsync(ActorId id, string stamp) =>
        await RowAsync(id) is var row && TakesPin(row) && In(row) is var found && found.Stamp == stamp
            ? found
            : NotSignedIn;

    public async Task<DialledIn> SignInAsync(DialledIn matched)
    {
        var (id, now) = (matched.User.Id.Value, clock.GetUtcNow());
        // People dial many times a day.
        if (!(matched.User.LastLoginAt > now.AddHours(-1)))
            await store.ChangeAsync(db => db.Users.Where(one => one.Id == id)
                .ExecuteUpdateAsync(set => set.SetProperty(one => one.LastLoginAt, now)));
        return matched;
    }

    /// <summary>Takes the code of an invitation, or one for a new PIN, for one of some accounts of a number.</summary>
    public async Task<Answer<ProvenCode>> ProveCodeAsync(IEnumerable<ActorId> ids, string code)
    {
        var rows = await Task.WhenAll(ids.Select(RowAsync));
        var proven = await users.ProveCodeAsync(users.ContactOf(rows[0]), [.. rows],
            row => UserLifecycle.After(row.Status, StepOf(row)) is not null, code, "ussd");
        return proven is not Answer<UserRow>.Granted { Value: var invited } ? ((Answer<UserRow>.Refused)proven).Refusal
            : new Invitation(invited.InvitationHash!, invited.InvitationExpiresAt!.Value).RefusalAt(clock.GetUtcNow())
                is { } old ? old
            : new ProvenCode(invited, StepOf(invited));

        static UserStep StepOf(UserRow row) => row.Status == UserStatus.Invited ? UserStep.Register : UserStep.ResetPin;
    }

    public async Task<string> HashAsync(ActorId id, string pin) =>
        await hasher.HashAsync(new((await RowAsync(id)).TenantId), id.Value, pin);

    public Task<bool> IsSameAsync(ActorId id, string pin, string hash) => hasher.IsRightAsync(id.Value, pin, hash);

    /// <summary>Stores a new PIN, and ends all sessions.</summary>
    /// <param name="id">Whose.</param>
    /// <param name="hash">Of the PIN.</param>
    /// <param name="code">Null for somebody who has signed in with the old PIN.</param>
    public async Task<Answer<(DialledIn, IReadOnlyList<EntityId>)>> ChooseAsync(
        ActorId id, string hash, ProvenCode? code)
    {
        var chosen = await store.DoAsync<Answer<(DialledIn, IReadOnlyList<EntityId>)>>(async db =>
        {
            if (code is not null
                && await users.UseCodeAsync(db, code.Row, code.Step, hash, Attempt.New()) is Answer<UserRow>.Refused no)
                return no.Refusal;
            var (row, now) = ((await db.Users.FindAsync(id.Value))!, clock.GetUtcNow());
            if (row.Status != UserStatus.Active)
                return NotSignedIn;
            (row.SecretHash, row.LastLoginAt, row.Version) = (hash, now, row.Version + 1);
            if (code?.Step == UserStep.ResetPin)
                row.PinResetAt = now;
            return (In(row), await Logins.EndAllAsync(db, row.Id, SessionEnd.PinReset, now));
        });
        if (chosen is Answer<(DialledIn, IReadOnlyList<EntityId>)>.Refused)
            return chosen;
        var stored = await RowAsync(id);
        await users.SecretChosenAsync(stored, users.ContactOf(stored));
        if (code is not null)
            await doors.ForgiveAsync(users.ProofDoor(id));
        return chosen;
    }

    private static Refusal NotSignedIn => new(Codes.Unauthenticated, "Sign in again.");

    private static bool TakesPin(UserRow row) => row is { Status: UserStatus.Active, TotpSecret: null };

    private string DoorOf(UserRow row) => users.Door("login", users.ContactOf(row), row);

    private DialledIn In(UserRow row) =>
        new(users.Shown(row), new Dialler(row.Id, row.TenantId, row.Status, row.SecretHash).Stamp());

    private Task<UserRow> RowAsync(ActorId id) =>
        store.DoAsync(db => db.Users.AsNoTracking().SingleAsync(row => row.Id == id.Value));
}

/// <summary>The owner of a phone number.</summary>
internal sealed record Dialler(string Id, string TenantId, UserStatus Status, string? SecretHash)
{
    /// <summary>Changes when they are blocked or get another PIN, which ends their dialogues. It is of the salt.
    /// </summary>
    public string Stamp() => $"{Status}:{SecretHasher.SaltOf(SecretHash)}";

    public override string ToString() => $"user {Id}";
}

/// <summary>What the first screen depends on.</summary>
/// <param name="User">Who dials.</param>
/// <param name="Lock">Why no PIN is taken now; null if one is.</param>
/// <param name="HasCode">Whether a code waits to be entered.</param>
/// <param name="HasSecondFactor">Whether a PIN alone must not open the account.</param>
internal sealed record Greeting(User User, Refusal? Lock, bool HasCode, bool HasSecondFactor);

internal sealed record DialledIn(User User, string Stamp);

internal sealed record ProvenCode(UserRow Row, UserStep Step);
