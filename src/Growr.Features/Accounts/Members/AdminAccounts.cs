using System.Collections.Immutable;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>Keeps who has set up the accounts of staff, as <see cref="AdminAccount"/> needs it.</summary>
internal sealed class AdminAccounts(AccountsStore store, UserAccounts users, DoneCommands commands)
{
    public Task<AdminAccount> FindAsync(ActorId id) => store.DoAsync(db => FindAsync(db, id));

    /// <summary>Whether an admin who also operates the node may be behind an account.</summary>
    public Task<bool> IsOperatorsAsync(TenantId tenant, ActorId id) => store.DoAsync(async db =>
    {
        var account = await FindAsync(db, id);
        return (await OperatorsAsync(db, tenant.Value)).Exists(one => !one.IsApartFrom(account));
    });

    /// <summary>Whether another active admin is a separate person from this one.</summary>
    public Task<bool> HasSecondAsync(User admin) => store.DoAsync(async db =>
        (await AdminsOf(db, admin.Tenant.Value).Where(row => row.Status == UserStatus.Active).ToListAsync())
        .Exists(row => new AdminAccount(new(row.Id), SetUpBy(row)).IsApartFrom(new(admin.Id, admin.SetUpBy))));

    public Task<List<User>> UnconfirmedAsync() => store.DoAsync(async db => (await db.Users.AsNoTracking()
        .Where(row => row.Type == UserType.OriginatorAdmin && row.Status == UserStatus.Active
            && row.SetUpBy != null && row.SetUpBy != "").ToListAsync()).ConvertAll(users.Shown));

    public Task<User> DeclareOperatorAsync(ActorId id) => store.DoAsync(async db =>
    {
        var row = (await db.Users.FindAsync(id.Value))!;
        (row.IsOperator, row.Version) = (true, row.Version + 1);
        return users.Shown(row);
    });

    /// <summary>From now on the account counts as a person of its own.</summary>
    /// <param name="id">Of an admin.</param>
    /// <param name="by">Another admin; null for an operator.</param>
    /// <param name="command">A repeat confirms nothing that was changed since.</param>
    public Task<Answer<User>> ConfirmAsync(ActorId id, ActorId? by, CommandId command) =>
        store.DoAsync<Answer<User>>(async db =>
        {
            // The code of an open invitation may still be in the hands of whoever invited.
            if (await db.Users.FindAsync(id.Value)
                is not { Type: UserType.OriginatorAdmin, Status: UserStatus.Active } row)
                return new Refusal(Codes.IllegalState,
                    "Only the account of an admin who has registered and is not blocked can be confirmed.");
            var taken = await commands.TakeAsync(db, command, "confirm admin", id.Value);
            if (taken is Answer<bool>.Refused reused)
                return reused.Refusal;
            if (taken is Answer<bool>.Granted { Value: true })
                return users.Shown(row);
            if (by is { } admin && !(await FindAsync(db, admin)).IsApartFrom(new(id, SetUpBy(row))))
                return UserAccounts.Dropped(db, new Refusal(Codes.Forbidden, "One person may be behind this account "
                    + "and yours. Ask an admin who has set up neither of them, or an operator, to confirm it."));
            row.SetUpBy = "";
            // The maker of an unused code could otherwise take the account once it counts as a second person.
            row.EndCode();
            return users.Shown(row);
        });

    /// <summary>Notes, as part of a unit of work, who has invited, moved or reset an account.</summary>
    /// <param name="db">The unit of work.</param>
    /// <param name="row">Only those of staff keep it.</param>
    /// <param name="by">An admin; null for an operator.</param>
    public static async Task NoteAsync(AccountsDb db, UserRow row, ActorId? by)
    {
        if (row.Type is not (UserType.OriginatorAdmin or UserType.OriginatorAgent or UserType.Auditor))
            return;
        // Whoever has checked the account before this change must check it again.
        if (row is { Type: UserType.OriginatorAdmin, Status: UserStatus.Active })
            row.ProfileVersion++;
        var account = new AdminAccount(new(row.Id), SetUpBy(row));
        if (by is { } admin)
            account = account.OpenedBy(await FindAsync(db, admin));
        else if (row.Type == UserType.OriginatorAdmin)
            account = (await OperatorsAsync(db, row.TenantId)).Aggregate(account, (so, one) => so.OpenedBy(one));
        row.SetUpBy = string.Join(' ', account.SetUpBy.Select(one => one.Value));
    }

    public static ImmutableArray<ActorId> SetUpBy(UserRow? row) =>
        row?.SetUpBy is { Length: > 0 } ids ? [.. ids.Split(' ').Select(id => new ActorId(id))] : [];

    // Operators invite each other, so such an admin may be behind every operator's account, also after leaving.
    private static async Task<List<AdminAccount>> OperatorsAsync(AccountsDb db, string tenant) =>
        (await AdminsOf(db, tenant).Where(row => row.IsOperator).Select(row => row.Id).ToListAsync())
        .ConvertAll(id => new AdminAccount(new(id), []));

    private static IQueryable<UserRow> AdminsOf(AccountsDb db, string tenant) =>
        db.Users.Where(row => row.TenantId == tenant && row.Type == UserType.OriginatorAdmin);

    private static async Task<AdminAccount> FindAsync(AccountsDb db, ActorId id) =>
        new(id, SetUpBy(await db.Users.FindAsync(id.Value)));
}
