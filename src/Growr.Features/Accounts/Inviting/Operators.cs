using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>How people who run the node come in besides being invited by one another: the first by the setup code, and whoever has the data folder by a recovery code.</summary>
internal sealed class Operators(AccountsStore store, AccountKeys keys, UserAccounts users, AttemptLimits doors, IRecoveryCode recovery, TimeProvider clock)
{
    // The admin who set up the node is an operator on the pages below /node, and an admin elsewhere. No request has
    // both roles, so the rules that tell them apart still hold, such as the notice before approvals are relaxed.

    /// <summary>Every start asks this, and should not wait until EF Core has compiled a query.</summary>
    public async Task<bool> AnyAsync() => await store.ReadAsync(
        new Sql("""
            SELECT 1 FROM users
            WHERE ("TenantId" = @p1 AND "Type" = 'NODE_OPERATOR' AND "Id" <> @p2) OR "Id" = @p3 LIMIT 1
            """, UserAccounts.NodeTenant.Value, GuestId, FirstId), _ => true) is not [];

    /// <summary>
    /// Whether the admin who set up the node may be behind an operator's account. That admin has invited all operators,
    /// directly or through others, except those who came in with a recovery code.
    /// </summary>
    public Task<bool> MayBeAdminsAsync(ActorId id) => store.DoAsync(async db =>
        await db.Users.FindAsync(FirstId) is { Type: UserType.OriginatorAdmin }
        && await db.Users.FindAsync(id.Value) is { SetUpBy: null });

    /// <summary>
    /// The operator that visitors of a served demo look through. It has no password and is not the first operator, so
    /// a person who keeps the demo's data still gets a setup code.
    /// </summary>
    public Task<User> GuestAsync(string name, Contact email) => store.DoAsync(async db =>
    {
        if (await db.Users.FindAsync(GuestId) is not { } row)
            db.Users.Add(row = users.Row(
                GuestId, UserType.NodeOperator, UserAccounts.NodeTenant, name, email, "en", UserStatus.Active));
        return users.Shown(row);
    });

    /// <summary>The node's first operator, while there is none. Whoever may call this has the setup code.</summary>
    /// <remarks>With an organization, the account is that of its first admin, and has an operator's rights.</remarks>
    public async Task<Answer<User>> RegisterFirstAsync(
        string name, Contact email, string password, string locale, Attempt attempt, TenantId? organization = null)
    {
        if (SecretRules.PasswordFault(password, email.Value) is { } fault) return fault;
        var id = FirstId;
        var hash = await users.HashAsync(organization ?? UserAccounts.NodeTenant, id, password);
        return await store.DoAsync<Answer<User>>(async db =>
        {
            if (await db.Commands.FindAsync(attempt.Id) is { } done && clock.GetUtcNow() < done.At + Attempt.RepeatedWithin && await db.Users.FindAsync(id) is { } same) return users.Shown(same);
            if (await AnyAsync(db))
                return new Refusal(Codes.IllegalState, "This node already has an operator. Ask them for an invitation, "
                    + "or run growr operator recover on the node's machine.");
            var type = organization is null ? UserType.NodeOperator : UserType.OriginatorAdmin;
            var row = users.Row(
                id, type, organization ?? UserAccounts.NodeTenant, name, email, locale, UserStatus.Active);
            row.SecretHash = hash;
            if (organization is not null)
                (row.IsOperator, row.HasOperatorRights, row.SetUpBy) = (true, true, "");
            db.Users.Add(row);
            db.Commands.Add(Done(attempt));
            return users.Shown(row);
        });
    }

    /// <summary>Lets somebody in by a recovery code: into his own account, whose authenticator counts for nothing any more, or into a new one.</summary>
    /// <returns>Who it is, and sessions to be ended; null when that is no such code.</returns>
    public async Task<Answer<(User User, IReadOnlyList<EntityId> Ended)>?> RecoverAsync(string code, string name, Contact email, string password, string locale, Attempt attempt)
    {
        if (!recovery.IsRight(code)) return null;
        if (SecretRules.PasswordFault(password, email.Value) is { } fault) return fault;
        var contact = users.ContactHash(email);
        var known = await store.DoAsync(db => db.Users.AsNoTracking().SingleOrDefaultAsync(row => row.ContactHash == contact));
        if (known is { Type: not UserType.NodeOperator, HasOperatorRights: false })
            return new Refusal(Codes.Duplicate,
                "Another account already uses this e-mail address. Use a different one.") { Field = "email" };
        var id = known?.Id ?? keys.MadeBy("operator", ActorId.System, new CommandId(attempt.Id));
        var hash = await users.HashAsync(known is null ? UserAccounts.NodeTenant : new(known.TenantId), id, password);
        if (!await recovery.TakeAsync(code)) return null;
        var answer = await store.DoAsync<Answer<(User, IReadOnlyList<EntityId>)>>(async db =>
        {
            var row = await db.Users.FindAsync(id);
            if (row is null) db.Users.Add(row = users.Row(id, UserType.NodeOperator, UserAccounts.NodeTenant, name, email, locale, UserStatus.Active));
            (row.Status, row.SecretHash, row.TotpSecret, row.TotpPending, row.InvitationHash, row.InvitationExpiresAt) = (UserStatus.Active, hash, null, null, null, null);
            if (row.Type == UserType.NodeOperator)
                row.SetUpBy = "";
            row.Version++;
            db.RecoveryCodes.RemoveRange(await db.RecoveryCodes.Where(one => one.UserId == id).ToListAsync());
            db.Commands.Add(Done(attempt));
            return new Answer<(User, IReadOnlyList<EntityId>)>.Granted((users.Shown(row), await Logins.EndAllAsync(db, id, SessionEnd.Recovered, clock.GetUtcNow())));
        });
        await doors.ForgiveAsync(users.Door("login", email));
        await doors.ForgiveAsync(users.SecondFactorDoor(new ActorId(id)));
        return answer;
    }

    private CommandRow Done(Attempt attempt) => new() { Id = attempt.Id, Digest = "", At = clock.GetUtcNow() };

    // The same for all who try, so that two at once cannot both be the first.
    private string FirstId => keys.MadeBy("operator", ActorId.System, new CommandId("first"));

    private string GuestId => keys.MadeBy("operator", ActorId.System, new CommandId("demo"));

    private Task<bool> AnyAsync(AccountsDb db)
    {
        var (guest, first) = (GuestId, FirstId);
        return db.Users.AnyAsync(row => (row.Type == UserType.NodeOperator && row.Id != guest) || row.Id == first);
    }
}
