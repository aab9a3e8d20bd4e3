using System.Collections.Immutable;
using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>Keeps who has set up the accounts of staff and borrowers, as <see cref="AdminAccount"/> needs it.</summary>
internal sealed class AdminAccounts(AccountsStore store, UserAccounts users, DoneCommands commands, TimeProvider clock)
{
    public Task<AdminAccount> FindAsync(ActorId id) => store.DoAsync(db => FindAsync(db, id));

    /// <summary>Whether an admin who also operates the node may be behind an act.</summary>
    public Task<bool> IsOperatorsAsync(TenantId tenant, ActorId id, ActTime time) => store.DoAsync(async db =>
    {
        var account = (await FindAsync(db, id)).During(time);
        return (await OperatorsAsync(db, tenant.Value)).Exists(one => !one.IsApartFrom(account));
    });

    /// <summary>Whether two of the active admins are separate persons.</summary>
    public Task<bool> HasTwoPersonsAsync(TenantId tenant) => store.DoAsync(async db =>
    {
        var active = await AdminsOf(db, tenant.Value).Where(row => row.Status == UserStatus.Active).ToListAsync();
        var accounts = active.ConvertAll(AccountOf);
        return accounts.Exists(one => accounts.Exists(one.IsApartFrom));
    });

    /// <summary>Null for a borrower whom release 1.x has invited, and whom nobody has reset or confirmed since.
    /// </summary>
    public Task<AdminAccount?> FindBorrowerAsync(ActorId id) => store.DoAsync(async db =>
        await db.Users.FindAsync(id.Value) is { SetUpBy: not null } row ? AccountOf(row) : null);

    /// <summary>A second person has handed cash to the borrower, so the account is the borrower's own.</summary>
    /// <param name="seen">The account as it was then. A reset that came since stays noted.</param>
    public Task ConfirmBorrowerAsync(AdminAccount seen) => store.DoAsync(async db =>
    {
        var row = (await db.Users.FindAsync(seen.Id.Value))!;
        Keep(row, new(seen.Id, [.. SetUpBy(row).Except(seen.SetUpBy)]));
        row.Version++;
        return true;
    });

    /// <summary>Auditors are among them only if they vote.</summary>
    public Task<List<User>> UnconfirmedAsync(GrowrNode node) => store.DoAsync(async db => (await db.Users
        .AsNoTracking()
        .Where(row => (row.Type == UserType.OriginatorAdmin || row.Type == UserType.Auditor)
            && row.Status == UserStatus.Active && row.SetUpBy != null && row.SetUpBy != "").ToListAsync())
        .FindAll(row => !node.Guard.HasStopped(new(row.TenantId)) && (row.Type == UserType.OriginatorAdmin
            || node.FindOrganization(new(row.TenantId))?.Committee?.Has(new(row.Id)) == true))
        .ConvertAll(users.Shown));

    /// <summary>
    /// Admins count as separate people only on an operator's word, or on that of an admin who has it. That word may
    /// have been this admin's own, so the others must be confirmed again.
    /// </summary>
    /// <param name="id">Of the admin.</param>
    /// <param name="arrivedAt">When the organization came from another host, whose operator's word still counts.
    /// </param>
    public Task<User> DeclareOperatorAsync(ActorId id, DateTimeOffset? arrivedAt = null) => store.DoAsync(async db =>
    {
        var row = (await db.Users.FindAsync(id.Value))!;
        var others = db.Users.Where(other => other.TenantId == row.TenantId
                && (other.Type == UserType.OriginatorAdmin || other.Type == UserType.Auditor))
            .Where(other => other.Id != row.Id && other.Status != UserStatus.Left && !other.HasOperatorRights);
        if (!row.IsOperator)
            foreach (var other in (await others.ToListAsync()).Where(other => !(LastVouchedAt(other) < arrivedAt)))
            {
                Keep(other, AccountOf(other).OpenedBy(new(id, [])));
                other.ProfileVersion++;
                other.Version++;
            }
        (row.IsOperator, row.Version) = (true, row.Version + 1);
        return users.Shown(row);
    });

    /// <summary>From now on the account counts as a person of its own.</summary>
    /// <param name="id">Of an admin, agent or auditor.</param>
    /// <param name="by">Another admin; null for an operator.</param>
    /// <param name="command">A repeat confirms nothing that was changed since.</param>
    public Task<Answer<User>> ConfirmAsync(ActorId id, ActorId? by, CommandId command) =>
        store.DoAsync<Answer<User>>(async db =>
        {
            // The code of an open invitation may still be in the hands of whoever invited.
            if (await db.Users.FindAsync(id.Value) is not { Status: UserStatus.Active } row || !IsStaff(row))
                return new Refusal(Codes.IllegalState,
                    "Only the account of an admin who has registered and is not blocked can be confirmed.");
            var taken = await commands.TakeAsync(db, command, "confirm admin", id.Value);
            if (taken is Answer<bool>.Refused reused)
                return reused.Refusal;
            if (taken is Answer<bool>.Granted { Value: true })
                return users.Shown(row);
            if (by is { } admin
                && !(await FindAsync(db, admin)).During(ActTime.At(clock.GetUtcNow()))
                    .IsApartFrom(new(id, SetUpBy(row))))
                return UserAccounts.Dropped(db, new Refusal(Codes.Forbidden, "One person may be behind this account "
                    + "and yours. Ask an admin who has set up neither of them, or an operator, to confirm it."));
            // Tables keep the times of acts in whole milliseconds.
            var now = DateTimeOffset.FromUnixTimeMilliseconds(clock.GetUtcNow().ToUnixTimeMilliseconds());
            Keep(row, AccountOf(row).Confirmed(now, row.ResetAt));
            // The maker of an unused code could otherwise take the account once it counts as a second person.
            row.EndCode();
            return users.Shown(row);
        });

    /// <summary>Notes, as part of a unit of work, who has invited, moved or reset an account.</summary>
    /// <param name="db">The unit of work.</param>
    /// <param name="row">Only those of staff and borrowers keep it.</param>
    /// <param name="by">An admin or agent; null for an operator.</param>
    /// <param name="now">When.</param>
    public static async Task NoteAsync(AccountsDb db, UserRow row, ActorId? by, DateTimeOffset now)
    {
        if (!IsStaff(row) && (row.Type != UserType.Borrower || by is null))
            return;
        // Whoever has checked the account before this change must check it again.
        if (IsStaff(row) && row.Status == UserStatus.Active)
            row.ProfileVersion++;
        var account = AccountOf(row);
        if (by is { } admin)
            account = account.OpenedBy((await FindAsync(db, admin)).During(ActTime.At(now)), now);
        else if (row.Type is UserType.OriginatorAdmin or UserType.Auditor)
            account = (await OperatorsAsync(db, row.TenantId)).Aggregate(account, (so, one) => so.OpenedBy(one, now));
        Keep(row, account);
    }

    /// <summary>The same for a change of the address, the password or the authenticator.</summary>
    public static Task NoteResetAsync(AccountsDb db, UserRow row, Caller? by, DateTimeOffset now)
    {
        if (row.Type is UserType.OriginatorAdmin or UserType.Auditor or UserType.Investor
            && row.Status != UserStatus.Invited)
        {
            row.ResetBy = (by?.User ?? ActorId.System).Value;
            row.ResetAt = now;
        }
        return NoteAsync(db, row, by?.Role is Role.OriginatorAdmin or Role.OriginatorAgent ? by.User : null, now);
    }

    public static ImmutableArray<ActorId> SetUpBy(UserRow? row) =>
        row?.SetUpBy is { Length: > 0 } ids ? [.. ids.Split(' ').Select(id => new ActorId(id))] : [];

    public static ImmutableArray<SetUpPeriod> PeriodsIn(string? json) =>
        json is null ? [] : JsonSerializer.Deserialize<ImmutableArray<SetUpPeriod>>(json, Wire);

    private static bool IsStaff(UserRow row) =>
        row.Type is UserType.OriginatorAdmin or UserType.OriginatorAgent or UserType.Auditor;

    private static AdminAccount AccountOf(UserRow row) =>
        new(new(row.Id), SetUpBy(row)) { SetUpAt = row.SetUpAt, Former = PeriodsIn(row.FormerSetUps) };

    private static void Keep(UserRow row, AdminAccount account)
    {
        row.SetUpBy = string.Join(' ', account.SetUpBy.Select(one => one.Value));
        row.SetUpAt = account.SetUpAt;
        row.FormerSetUps = account.Former.IsEmpty ? null : JsonSerializer.Serialize(account.Former, Wire);
    }

    /// <summary>When the account was last invited, reset or confirmed.</summary>
    private static DateTimeOffset LastVouchedAt(UserRow row) =>
        PeriodsIn(row.FormerSetUps).Select(period => period.Until).Append(row.ResetAt ?? row.CreatedAt).Max();

    // Operators invite each other, so such an admin may be behind every operator's account, also after leaving.
    private static async Task<List<AdminAccount>> OperatorsAsync(AccountsDb db, string tenant) =>
        (await AdminsOf(db, tenant).Where(row => row.IsOperator).Select(row => row.Id).ToListAsync())
        .ConvertAll(id => new AdminAccount(new(id), []));

    private static IQueryable<UserRow> AdminsOf(AccountsDb db, string tenant) =>
        db.Users.Where(row => row.TenantId == tenant && row.Type == UserType.OriginatorAdmin);

    private static async Task<AdminAccount> FindAsync(AccountsDb db, ActorId id) =>
        await db.Users.FindAsync(id.Value) is { } row ? AccountOf(row) : new(id, []);

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}
