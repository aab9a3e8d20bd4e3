using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Knows accounts of one person in an organization from keyed hashes of what identity credentials say. They are in a table and not in the journal,
/// because a name and a date of birth can be guessed, and erasing the person must end them.
/// </summary>
internal sealed class Identities(AccountsStore store, AccountKeys keys)
{
    /// <summary>The hash of an identity, another one in each organization.</summary>
    public string HashOf(TenantId tenant, string identity) => HashOf(keys.Of(tenant), tenant, identity);

    public static string HashOf(OrganizationKeys keys, TenantId tenant, string identity) =>
        keys.Lookup("identity", $"{tenant}\0{identity}");

    /// <summary>All identities that were noted of a user.</summary>
    public Task<List<string>> OfAsync(ActorId user) =>
        store.ReadAsync(new("""SELECT "Hash" FROM identities WHERE "UserId" = @p1""", user.Value),
            row => row.GetString(0));

    /// <summary>Notes identities of a user.</summary>
    public Task NoteAsync(ActorId user, IEnumerable<string> hashes) => store.WriteAsync([.. Noting(user, hashes)]);

    /// <summary>The same as a part of another commit.</summary>
    public static IEnumerable<Sql> Noting(ActorId user, IEnumerable<string> hashes) => hashes.Select(hash =>
        new Sql("""INSERT INTO identities ("Hash", "UserId") VALUES (@p1, @p2) ON CONFLICT DO NOTHING""",
            hash, user.Value));

    /// <summary>Everybody else with one of these identities.</summary>
    public async Task<HashSet<ActorId>> OthersAsync(ActorId user, List<string> hashes)
    {
        var others = new HashSet<ActorId>();
        foreach (var hash in hashes)
            others.UnionWith(await store.ReadAsync(new("""SELECT "UserId" FROM identities WHERE "Hash" = @p1""", hash),
                row => new ActorId(row.GetString(0))));
        others.Remove(user);
        return others;
    }

    /// <summary>The credentials are gone, and what was known from them.</summary>
    public Task ForgetAsync(ActorId user) => store.ChangeAsync(db => db.Identities.Where(row => row.UserId == user.Value).ExecuteDeleteAsync());
}
