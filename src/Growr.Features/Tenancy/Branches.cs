using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Tenancy;

/// <summary>
/// Keeps each loan in the branch of its borrower. The loan stores every change, so that closed months keep theirs.
/// The job makes up for a crash between account and loan, and for loans that have gone back to a backup.
/// </summary>
internal sealed class Branches(GrowrNode node, AccountsStore store, PeopleIndex index) : Job<TenantId>("branches")
{
    // By organization, so that loans follow the newest branch of their borrower.
    private readonly KeyedLock _turns = new();

    public override TimeSpan FindEvery => TimeSpan.FromDays(1);

    public override int KeysAtOnceMax => 1;

    public override Task<IEnumerable<TenantId>> FindAsync() => Task.FromResult(
        from lender in node.Organizations
        where lender.Status == OrganizationStatus.Active && lender.BranchList().HasSeveral
        select lender.Id);

    public override async Task<Next> RunAsync(TenantId key, CancellationToken stop)
    {
        await FollowAsync(key, ActorId.System, borrowers: null);
        return Next.Done;
    }

    /// <summary>Changes the accounts of some people, and then their loans.</summary>
    public async Task AssignAsync(TenantId tenant, ActorId admin, Dictionary<ActorId, int> people)
    {
        await store.DoAsync(db => SetAsync(db, tenant, people));
        await FollowAsync(tenant, admin, people.Keys);
    }

    public Task<bool> HasPeopleAsync(TenantId tenant, int branch) => store.DoAsync(db => db.Users.AnyAsync(row =>
        row.TenantId == tenant.Value && row.Branch == branch && row.Status != UserStatus.Erased
        && row.Status != UserStatus.Left));

    /// <returns>How many of them the organization has.</returns>
    public static async Task<int> SetAsync(AccountsDb db, TenantId tenant, Dictionary<ActorId, int> people)
    {
        var ids = people.Keys.Select(id => id.Value).ToList();
        var rows = await db.Users.Where(row => EF.Parameter(ids).Contains(row.Id)).ToListAsync();
        rows.RemoveAll(row => row.TenantId != tenant.Value || row.Status is UserStatus.Erased or UserStatus.Left);
        foreach (var row in rows.Where(row => row.Branch != people[new(row.Id)]))
        {
            row.Branch = people[new(row.Id)];
            row.Version++;
        }
        return rows.Count;
    }

    /// <summary>Goes by the accounts as they are now.</summary>
    /// <param name="tenant">The organization.</param>
    /// <param name="admin">Who has changed them.</param>
    /// <param name="borrowers">Null for all.</param>
    public async Task FollowAsync(TenantId tenant, ActorId admin, IEnumerable<ActorId>? borrowers)
    {
        using var turn = await _turns.AcquireAsync([tenant.Value]);
        var lists = await node.ListsAsync(tenant);
        var people = await index.LinkedAsync(tenant);
        var loans = borrowers is null ? lists.Loans(new()) : people.RowsOf(Tables.Loans, new(), borrowers);
        foreach (var some in loans.Chunk(LoansAtOnce))
            await Task.WhenAll(
                from loan in people.WithOwners(some)
                where loan.Borrower is not null && loan.Borrower.Branch != loan.Row.Branch
                select MoveAsync(LendingGateway.IdOf(tenant, loan.Row.Key), admin, loan.Borrower!.Branch));
    }

    private async Task MoveAsync(EntityId loan, ActorId admin, int branch)
    {
        var today = await node.TodayAsync(loan.Tenant);
        var move = new LoanCommands.SetBranch(loan, new(Ids.NewRandom()), admin, branch, today);
        var reply = await node.Lending.Send(move);
        node.BooksOf(loan.Tenant).Promise(loan, ((Replies.Done)reply.OrThrow()).Version);
    }

    private const int LoansAtOnce = 100;
}
