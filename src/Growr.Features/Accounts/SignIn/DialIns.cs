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
    private readonly Func<AccountsDb, string, Task<Dialler?>> _byHash = EF.CompileAsyncQuery(
        (AccountsDb db, string hash) => db.Set<UserRow>().Where(row => row.ContactHash == hash)
            .Select(row => new Dialler(row.Id, row.TenantId, row.Status, row.SecretHash)).SingleOrDefault());

    /// <summary>Whose a number is; null for nobody's. It is asked with every request.</summary>
    public Task<Dialler?> FindAsync(string phone) => store.DoAsync(async db =>
    {
        foreach (var form in TypedPhone.StoredForms(phone, phone))
            if (await _byHash(db, users.ContactHash(Contact.Stored(form))) is { } found)
                return found;
        return null;
    });

    public async Task<Greeting> GreetAsync(ActorId id)
    {
        var row = await RowAsync(id);
        return new(users.Shown(row), await doors.LookAsync(users.Door("login", users.ContactOf(row)), LockPolicy.Pin),
            HasCode: row.InvitationHash is not null && clock.GetUtcNow() < row.InvitationExpiresAt,
            HasSecondFactor: row.TotpSecret is not null);
    }

    public async Task<Answer<DialledIn>> SignInAsync(ActorId id, string pin)
    {
        var (row, now) = (await RowAsync(id), clock.GetUtcNow());
        if (row.Status != UserStatus.Active || row.TotpSecret is not null)
            return new Refusal(Codes.Unauthenticated, "Sign in again.");
        var answer = await doors.GuessAsync<DialledIn>(users.Door("login", users.ContactOf(row)), LockPolicy.Pin,
            async () => await _pins.IsRightAsync(row.Id, pin, row.SecretHash)
                ? new Answer<DialledIn>.Granted(In(row))
                : null);
        // People dial many times a day.
        if (answer is Answer<DialledIn>.Granted && !(row.LastLoginAt > now.AddHours(-1)))
            await store.ChangeAsync(db => db.Users.Where(one => one.Id == row.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(one => one.LastLoginAt, now)));
        return answer;
    }

    /// <summary>Takes the code of an invitation, or one for a new PIN.</summary>
    public async Task<Answer<ProvenCode>> ProveCodeAsync(ActorId id, string code)
    {
        var row = await RowAsync(id);
        var step = row.Status == UserStatus.Invited ? UserStep.Register : UserStep.ResetPin;
        var proven = await users.ProveCodeAsync(users.ContactOf(row), [row.Type], step, code, secret: null, "ussd");
        return proven is not Answer<UserRow>.Granted { Value: var invited } ? ((Answer<UserRow>.Refused)proven).Refusal
            : new Invitation(invited.InvitationHash!, invited.InvitationExpiresAt!.Value).RefusalAt(clock.GetUtcNow())
                is { } old ? old
            : new ProvenCode(invited, step);
    }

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
                return new Refusal(Codes.Unauthenticated, "Sign in again.");
            (row.SecretHash, row.LastLoginAt, row.Version) = (hash, now, row.Version + 1);
            if (code?.Step == UserStep.ResetPin)
                row.PinResetAt = now;
            return (In(row), await Logins.EndAllAsync(db, row.Id, SessionEnd.PinReset, now));
        });
        if (chosen is Answer<(DialledIn, IReadOnlyList<EntityId>)>.Granted && code is not null)
        {
            await doors.ForgiveAsync(users.Door("login", users.ContactOf(code.Row)));
            await doors.ForgiveAsync(users.ProofDoor(id));
        }
        return chosen;
    }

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
    public string Stamp() => $"{Status}:{SecretHash?.Split('$')[^2]}";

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
