using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>The people of an organization: listed in the order in which they came, and let go. Who may do so is decided before.</summary>
internal sealed class Members(AccountsStore store, AccountKeys keys, UserAccounts users, DoneCommands commands, TimeProvider clock)
{
    /// <summary>People of an organization, oldest first, and how many there are in all.</summary>
    /// <param name="organization">Which.</param>
    /// <param name="type">One kind of user; null for all.</param>
    /// <param name="status">One status; null for all.</param>
    /// <param name="agent">Borrowers of one agent; null for all people.</param>
    /// <param name="contact">Who is reached by it; null for all people.</param>
    /// <param name="after">Where the part before ended; null for the first.</param>
    /// <param name="countMax">So many at most.</param>
    public Task<(List<(MemberPlace Place, User User)> Found, int Count)> ListAsync(TenantId organization, UserType? type, UserStatus? status, ActorId? agent, Contact? contact, MemberPlace? after, int countMax) => store.DoAsync(async db =>
    {
        var rows = db.Users.AsNoTracking().Where(row => row.TenantId == organization.Value);
        if (type is { } wanted) rows = rows.Where(row => row.Type == wanted);
        if (status is { } standing) rows = rows.Where(row => row.Status == standing);
        if (agent is { } one) rows = rows.Where(row => row.AgentId == one.Value);
        if (contact is not null)
        {
            var (hash, waiting) = (users.ContactHash(contact), users.WaitingHash(organization, contact));
            rows = rows.Where(row => row.ContactHash == hash || row.ContactHash == waiting);
        }
        var count = await rows.CountAsync();
        if (after is var (at, id)) rows = rows.Where(row => row.CreatedAt > at || row.CreatedAt == at && string.Compare(row.Id, id) > 0);
        var found = await rows.OrderBy(row => row.CreatedAt).ThenBy(row => row.Id).Take(countMax).ToListAsync();
        return (found.Select(row => (new MemberPlace(row.CreatedAt, row.Id), users.Shown(row))).ToList(), count);
    });

    /// <summary>How many people each organization has who are not gone.</summary>
    /// <param name="only">Leaves out all other organizations.</param>
    public Task<List<MemberCount>> CountAsync(TenantId? only = null) => store.DoAsync(async db =>
    {
        var rows = only?.Value is { } tenant
            ? db.Users.Where(row => row.TenantId == tenant)
            : db.Users.Where(row => row.TenantId != UserAccounts.NodeTenant.Value);
        // Only known values are read, because one damaged row must not hide all organizations from the operator.
        var types = Enum.GetValues<UserType>().ToList();
        var counted = Enum.GetValues<UserStatus>().Except([UserStatus.Erased, UserStatus.Left]).ToList();
        var counts = await rows.Where(row => types.Contains(row.Type) && counted.Contains(row.Status))
            .GroupBy(row => new { row.TenantId, row.Type, row.Status }).Select(some => new { some.Key, Count = some.Count() }).ToListAsync();
        return counts.Select(one => new MemberCount(new TenantId(one.Key.TenantId), one.Key.Type, one.Key.Status, one.Count)).ToList();
    });

    /// <summary>
    /// Lets somebody go: no secret of his opens anything any more, his sessions end, and his contact may be invited again, here or elsewhere. His name stays, for what he did, unless he never came.
    /// An organization keeps an active admin; a borrower who has registered is erased instead.
    /// </summary>
    /// <param name="id">Who.</param>
    /// <param name="isInvitationOnly">Whether no more than an invitation may be taken back.</param>
    /// <param name="command">A repeat gets the same answer.</param>
    /// <param name="endedBy">Only an invitation that had ended by then: somebody may have renewed it since. Null for any.</param>
    public Task<Answer<(User User, IReadOnlyList<EntityId> Ended)>> RemoveAsync(ActorId id, bool isInvitationOnly, CommandId command, DateTimeOffset? endedBy = null) => store.DoAsync<Answer<(User, IReadOnlyList<EntityId>)>>(async db =>
    {
        if (await db.Users.FindAsync(id.Value) is not { } row) return new Refusal(Codes.NotFound, "No such user.");
        var taken = await commands.TakeAsync(db, command, "remove", id.Value);
        if (taken is Answer<bool>.Refused reused) return reused.Refusal;
        if (taken is Answer<bool>.Granted { Value: false })
        {
            if (UserLifecycle.After(row.Status, UserStep.Leave) is null) return UserAccounts.Dropped(db, UserLifecycle.Impossible(row.Status, UserStep.Leave));
            if (isInvitationOnly && row.Status != UserStatus.Invited)
                return UserAccounts.Dropped(db, new Refusal(Codes.IllegalState,
                    "This person has already registered. Use `blockUser` to close the account."));
            if (row.InvitationExpiresAt > endedBy) return UserAccounts.Dropped(db, new Refusal(Codes.IllegalState, "The invitation was renewed."));
            if (row is { Type: UserType.Borrower, Status: not UserStatus.Invited })
                return UserAccounts.Dropped(db, new Refusal(Codes.IllegalState,
                    "This borrower has already registered. Use `eraseUser` to erase the account."));
            // Whoever has not registered has a name in a project only by a loan that was imported.
            if (row.Type == UserType.Borrower && await db.Subjects.AnyAsync(name => name.UserId == row.Id))
                return UserAccounts.Dropped(db, new Refusal(Codes.IllegalState,
                    "This member has or had a loan here. Use eraseUser once everything is repaid."));
            if (await IsLastAdminAsync(db, row)) return UserAccounts.Dropped(db, LastAdmin);
            await Departure.EndAsync(db, users, row);
            await users.LeaveAsync(db, row);
        }
        var ended = await Logins.EndAllAsync(db, row.Id, SessionEnd.UserLeft, clock.GetUtcNow());
        return new Answer<(User, IReadOnlyList<EntityId>)>.Granted((users.Shown(row), ended));
    });

    /// <summary>Gives another number to somebody who has not registered. A code for the old one ends.</summary>
    /// <returns>The same for a repeated command. DUPLICATE when somebody of the organization has the number.</returns>
    public Task<Answer<User>> CorrectPhoneAsync(User user, Contact phone, Call call) =>
        store.DoAsync<Answer<User>>(async db =>
        {
            var row = (await db.Users.FindAsync(user.Id.Value))!;
            var taken = await commands.TakeAsync(db, call, "correct", row.Id, phone.Value);
            if (taken is Answer<bool>.Refused reused)
                return reused.Refusal;
            if (taken is Answer<bool>.Granted { Value: true })
                return users.Shown(row);
            if (row.Status != UserStatus.Invited)
                return UserAccounts.Dropped(db, new Refusal(Codes.IllegalState, "This person has no open invitation. "
                    + "Change the number of somebody who has registered with requestContactChange."));
            var others = await users.TakenInAsync(db, row, phone);
            if (others.Contains(row.TenantId))
                return UserAccounts.Dropped(db,
                    new Refusal(Codes.Duplicate, "Another account already uses this phone number or e-mail address."));
            // Nobody learns here that the number has an account with somebody else.
            (row.Contact, row.InvitationHash) = (keys.Seal(row, "contact", phone.Value), null);
            users.Bind(row, phone, isTaken: others.Count > 0);
            row.Version++;
            return users.Shown(row);
        });

    /// <summary>Gives a borrower to an agent of the same organization, or to none.</summary>
    /// <returns>The same for a repeated command. NOT_FOUND: one of them is no such user there.</returns>
    public Task<Answer<User>> AssignAsync(TenantId organization, ActorId borrower, ActorId? agent, Call call) => store.DoAsync<Answer<User>>(async db =>
    {
        if (await db.Users.FindAsync(borrower.Value) is not { Type: UserType.Borrower, Status: not (UserStatus.Erased or UserStatus.Left) } row || row.TenantId != organization.Value)
            return new Refusal(Codes.NotFound, "No such borrower.");
        if (agent is { } to && (await db.Users.FindAsync(to.Value) is not { Type: UserType.OriginatorAgent, Status: UserStatus.Active or UserStatus.Invited } found || found.TenantId != organization.Value))
            return new Refusal(Codes.NotFound, "No such agent.");
        var taken = await commands.TakeAsync(db, call, "assign", borrower.Value, agent?.Value);
        if (taken is Answer<bool>.Refused reused) return reused.Refusal;
        if (taken is Answer<bool>.Granted { Value: false }) SetAgent(row, agent?.Value);
        return users.Shown(row);
    });

    /// <summary>All borrowers of an organization. An import gives loans to those who never signed in, too.</summary>
    public Task<List<ActorId>> BorrowersAsync(TenantId organization) => store.DoAsync(db => db.Users
        .Where(row => row.TenantId == organization.Value && row.Type == UserType.Borrower)
        .Select(row => new ActorId(row.Id)).ToListAsync());

    internal static void SetAgent(UserRow borrower, string? agent)
    {
        borrower.AgentId = agent;
        borrower.Version++;
    }

    /// <summary>Whether an organization would be without an active admin. The others' rows change, too, so that two who let each other go at once are noticed.</summary>
    internal static async Task<bool> IsLastAdminAsync(AccountsDb db, UserRow row)
    {
        if (row is not { Type: UserType.OriginatorAdmin, Status: UserStatus.Active }) return false;
        var others = await db.Users.Where(one => one.TenantId == row.TenantId && one.Type == UserType.OriginatorAdmin && one.Status == UserStatus.Active && one.Id != row.Id).ToListAsync();
        foreach (var other in others) other.Version++;
        return others.Count == 0;
    }

    internal static readonly Refusal LastAdmin = new(Codes.IllegalState,
        "This is the organization's only active admin. Invite another one first.");
}

/// <summary>Number of people in an organization with the same kind and status of account.</summary>
/// <param name="OrganizationId">The organization.</param>
/// <param name="Type">Kind of account.</param>
/// <param name="Status">Status of the accounts.</param>
/// <param name="Count">Number of people.</param>
internal sealed record MemberCount(TenantId OrganizationId, UserType Type, UserStatus Status, int Count);

/// <summary>Where somebody stands in the list of an organization's people.</summary>
internal sealed record MemberPlace(DateTimeOffset CreatedAt, string Id);
