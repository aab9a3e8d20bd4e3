using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Newcomers;

/// <summary>
/// Stores and decides the requests of newcomers. Storing never looks at the accounts, and its limits come before the
/// search for the same number, so no answer shows who is a member or who has asked.
/// </summary>
// An IP address's requests are counted for each UTC day, and loopback has no limit.
internal sealed class JoinRequests(GrowrNode node, AccountsStore store, AccountKeys keys, AttemptLimits limits)
{
    /// <summary>For each organization, counted apart for borrowers and investors.</summary>
    public const int OpenMax = 200;

    // By organization for the limit of open requests, and by request so that each gets one decision.
    private readonly KeyedLock _turns = new();

    public static Refusal Closed => new(
        Codes.LimitExceeded, "This lender cannot take your request here now. Please contact its office.");

    /// <exception cref="RefusedError">RATE_LIMITED or LIMIT_EXCEEDED.</exception>
    public async Task<bool> AddAsync(Attempt attempt, TenantId tenant, ProjectKey project, Newcomer person)
    {
        if (await limits.LookAsync(attempt.Id, Repeat) is not null) return true;
        var answer = attempt.From is null
            ? await StoreAsync()
            : await limits.CountAsync(keys.Lookup("join", $"{attempt.From} {node.Now:yyyy-MM-dd}"), Daily, StoreAsync);
        if (answer is Answer<bool>.Refused { Refusal.Code: Codes.RateLimited })
            throw new RefusedError(Codes.RateLimited,
                "Too many requests came from your network today. Try again tomorrow, or contact the lender's office.");
        answer.OrThrow();
        await limits.TryAsync(attempt.Id, Repeat);
        return true;

        // LIMIT: members of a cluster count at the same time, so each can store one request beyond the limit.
        Task<Answer<bool>> StoreAsync() =>
            _turns.RunAsync([tenant.Value], () => store.DoAsync(db => AddAsync(db, tenant, project, person)));
    }

    /// <summary>The open requests of an organization, in no order.</summary>
    public Task<List<JoinRequest>> OpenAsync(TenantId tenant) => store.DoAsync(async db =>
        (await Current(db, tenant).AsNoTracking().Where(row => row.DecidedBy == null).ToListAsync())
        .ConvertAll(row => JoinRequest.Of(row, row.Open(keys))));

    /// <summary>Sends the command that invites the person, in the caller's name, and closes the request.</summary>
    public Task<T> AdmitAsync<T>(
        Call call, string id, bool isInvestor, Func<JoinRequest, Command<T>> invitation, Func<T, ActorId> account) =>
        _turns.RunAsync([id], async () =>
        {
            var request = await store.DoAsync(async db =>
                await FindAsync(db, call, id) is { Person: not null } row && row.IsInvestor == isInvestor
                    ? JoinRequest.Of(row, row.Open(keys))
                    : throw Unknown);
            var invited = await call.Gate.DoAsync(call.Caller, call.Command.Value, invitation(request), call.Stop);
            await CloseAsync(call, id, account(invited));
            return invited;
        });

    public Task<bool> DeclineAsync(Call call, string id) => _turns.RunAsync([id], () => CloseAsync(call, id, null));

    public static void Rehash(Carrying carrying) => carrying.Rehash("join_requests", nameof(JoinRow.ContactHash),
        carrying.Rows<JoinRow>().Where(row => row.Person is not null).Select(row => row.Open(carrying.Data.Keys)),
        (hashing, person) => HashOf(hashing, carrying.Tenant, person));

    private static string HashOf(OrganizationKeys keys, TenantId tenant, Newcomer person) =>
        keys.Lookup($"join {tenant}", person.Phone ?? person.Email!);

    private async Task<Answer<bool>> AddAsync(AccountsDb db, TenantId tenant, ProjectKey project, Newcomer person)
    {
        var isInvestor = person.Phone is null;
        var hash = HashOf(keys.Of(tenant), tenant, person);
        if (await Current(db, tenant).CountAsync(row => row.DecidedBy == null && row.IsInvestor == isInvestor)
            >= OpenMax)
            return Closed;
        if (await db.Set<JoinRow>().SingleOrDefaultAsync(row => row.TenantId == tenant.Value && row.ContactHash == hash)
            is { } earlier)
        {
            if (earlier.AskedAt + JoinRow.Kept > node.Now) return true;
            db.Remove(earlier);
        }
        db.Add(new JoinRow
        {
            Id = Ids.NewRandom(),
            TenantId = tenant.Value,
            ProjectKey = project.Value,
            IsInvestor = isInvestor,
            AskedAt = node.Now,
            ContactHash = hash,
        }).Entity.Seal(keys, person);
        return true;
    }

    private Task<bool> CloseAsync(Call call, string id, ActorId? admitted) => store.DoAsync(async db =>
    {
        var row = await FindAsync(db, call, id);
        if (row.DecidedBy is not null && row.UserId != admitted?.Value) throw Unknown;
        (row.DecidedBy, row.ContactHash, row.UserId) = (call.Command.Value, null, admitted?.Value);
        if (admitted is null) row.Person = null;
        return true;
    });

    /// <summary>Finds a request that is open, or that this very command has decided.</summary>
    private async Task<JoinRow> FindAsync(AccountsDb db, Call call, string id) =>
        await Current(db, call.OwnTenant).SingleOrDefaultAsync(row => row.Id == id) is { } found
        && (found.DecidedBy is null || found.DecidedBy == call.Command.Value)
            ? found
            : throw Unknown;

    private IQueryable<JoinRow> Current(AccountsDb db, TenantId tenant)
    {
        var since = node.Now - JoinRow.Kept;
        return db.Set<JoinRow>().Where(row => row.TenantId == tenant.Value && row.AskedAt > since);
    }

    private static RefusedError Unknown => RefusedError.NotFound("This request is no longer open.");

    private static readonly LockPolicy Daily = LockPolicy.Resend with { TriesMax = 5 };

    private static readonly LockPolicy Repeat =
        new(1, Attempt.RepeatedWithin, Attempt.RepeatedWithin, Codes.RateLimited, Codes.RateLimited);
}
