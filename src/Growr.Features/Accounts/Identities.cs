using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Knows accounts of one person in an organization from keyed hashes of what identity credentials say. They are in a table and not in the journal,
/// because a name and a date of birth can be guessed, and erasing the person must end them.
/// </summary>
internal sealed class Identities(AccountsStore store, AccountKeys keys)
{
    private readonly Func<AccountsDb, string, IAsyncEnumerable<string>> _ofUser = EF.CompileAsyncQuery((AccountsDb db, string user) => db.Set<IdentityRow>().Where(row => row.UserId == user).Select(row => row.Hash));

    /// <summary>The hash of an identity, another one in each organization.</summary>
    public string HashOf(TenantId tenant, string identity) => keys.Lookup("identity", $"{tenant}\0{identity}");

    /// <summary>Notes identities of a user.</summary>
    /// <returns>All that were ever noted.</returns>
    public Task<List<string>> NoteAsync(ActorId user, IReadOnlyCollection<string> hashes) => store.DoAsync(async db =>
    {
        var known = new List<string>();
        await foreach (var hash in _ofUser(db, user.Value)) known.Add(hash);
        var added = hashes.Except(known).ToList();
        db.Identities.AddRange(added.Select(hash => new IdentityRow { Hash = hash, UserId = user.Value }));
        return known.Concat(added).ToList();
    });

    /// <summary>Everybody else with one of these identities.</summary>
    public Task<List<ActorId>> OthersAsync(ActorId user, List<string> hashes) => hashes.Count == 0 ? Task.FromResult(new List<ActorId>()) : store.DoAsync(async db =>
        (await db.Identities.Where(row => hashes.Contains(row.Hash) && row.UserId != user.Value).Select(row => row.UserId).Distinct().ToListAsync()).ConvertAll(id => new ActorId(id)));

    /// <summary>The credentials are gone, and what was known from them.</summary>
    public Task ForgetAsync(ActorId user) => store.ChangeAsync(db => db.Identities.Where(row => row.UserId == user.Value).ExecuteDeleteAsync());
}
