using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Registers;

/// <summary>Reads people from their accounts. <see cref="PeopleIndex"/> searches and sorts them.</summary>
internal sealed class People(AccountsStore store, UserAccounts users, NameSearch names)
{
    public async Task<IReadOnlyDictionary<ActorId, PersonEntry>> FindAsync(TenantId tenant, IEnumerable<ActorId> ids)
    {
        var found = new Dictionary<ActorId, PersonEntry>();
        // With the organization in the statement, SQLite would read all of its people.
        foreach (var some in ids.Select(id => id.Value).Distinct().Chunk(AtOnce))
            foreach (var person in await store.DoAsync(async db =>
                (await db.Users.AsNoTracking().Where(row => EF.Parameter(some).Contains(row.Id)).ToListAsync())
                    .FindAll(row => row.TenantId == tenant.Value).ConvertAll(row => PersonEntry.Of(users.Shown(row)))))
                found[person.Id] = person;
        return found;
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
    public async IAsyncEnumerable<PersonEntry> AllAsync(TenantId tenant)
    {
        var ids = await store.DoAsync(db =>
            db.Users.Where(row => row.TenantId == tenant.Value).Select(row => new ActorId(row.Id)).ToListAsync());
        foreach (var some in ids.Chunk(AtOnce))
            foreach (var person in (await FindAsync(tenant, some)).Values)
                yield return person;
    }

    private const int AtOnce = 500;
}
