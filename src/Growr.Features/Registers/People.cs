using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Registers;

/// <summary>Reads people from their accounts. <see cref="PeopleIndex"/> searches and sorts them.</summary>
internal sealed class People(AccountsStore store, UserAccounts users, NameSearch names)
{
    public async Task<IReadOnlyDictionary<ActorId, PersonEntry>> FindAsync(TenantId tenant, IEnumerable<ActorId> ids) =>
        (await UsersAsync(tenant, ids.Select(id => id.Value))).Values.ToDictionary(user => user.Id, PersonEntry.Of);

    public async Task<Dictionary<string, User>> UsersAsync(TenantId tenant, IEnumerable<string> ids)
    {
        var found = new List<User>();
        // With the organization in the statement, SQLite would read all of its people.
        foreach (var some in ids.Distinct().Chunk(AtOnce).Select(part => part.ToList()))
            found.AddRange(await store.DoAsync(async db =>
                (await db.Users.AsNoTracking().Where(row => EF.Parameter(some).Contains(row.Id)).ToListAsync())
                    .FindAll(row => row.TenantId == tenant.Value).ConvertAll(users.Shown)));
        return found.ToDictionary(user => user.Id.Value);
    }

    /// <summary>The borrowers behind names in projects, without those who have erased their record.</summary>
    public async Task<IReadOnlyDictionary<string, PersonEntry>> BorrowersAsync(
        TenantId tenant, IEnumerable<string> subjectDids)
    {
        var owners = await names.OwnersAsync(tenant, subjectDids.ToHashSet());
        var people = await FindAsync(tenant, owners.Values.OfType<ActorId>());
        return (
            from owner in owners
            let person = owner.Value is { } id ? people.GetValueOrDefault(id) : null
            where person is { Status: not (UserStatus.Erased or UserStatus.Left) }
            select (owner.Key, person)).ToDictionary();
    }

    /// <summary>Everybody of an organization, in no order.</summary>
    public IAsyncEnumerable<PersonEntry> AllAsync(TenantId tenant) => AccountsAsync(tenant).Select(PersonEntry.Of);

    /// <inheritdoc cref="AllAsync"/>
    public async IAsyncEnumerable<User> AccountsAsync(TenantId tenant)
    {
        var ids = await store.DoAsync(db =>
            db.Users.Where(row => row.TenantId == tenant.Value).Select(row => row.Id).ToListAsync());
        foreach (var some in ids.Chunk(AtOnce))
            foreach (var user in (await UsersAsync(tenant, some)).Values)
                yield return user;
    }

    private const int AtOnce = 500;
}
