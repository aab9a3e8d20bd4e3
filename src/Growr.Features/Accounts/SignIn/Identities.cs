using Growr.Actors.Identity.Eligibility;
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
    public string HashOf(TenantId tenant, IdentityKey identity) => HashOf(keys.Of(tenant), tenant, identity);

    public static string HashOf(OrganizationKeys keys, TenantId tenant, IdentityKey identity) =>
        IdentityMarks.Of(identity.Kind, keys.Lookup("identity", $"{tenant}\0{identity.Text}"));

    /// <summary>All identities that were noted of a user.</summary>
    public Task<List<string>> OfAsync(ActorId user) =>
        store.ReadAsync(new("""SELECT "Hash" FROM identities WHERE "UserId" = @p1""", user.Value),
            row => row.GetString(0));

    /// <summary>Notes identities of a user.</summary>
    public Task NoteAsync(ActorId user, IEnumerable<string> hashes) => store.WriteAsync([.. Noting(user, hashes)]);

    /// <summary>The same as a part of another commit. A proven name takes the place of the account's.</summary>
    public static IEnumerable<Sql> Noting(ActorId user, IEnumerable<string> hashes)
    {
        foreach (var some in hashes.Chunk(HashesAtOnce))
        {
            var rows = string.Join(", ", some.Select((_, index) => $"(@p{index + 2}, @p1)"));
            yield return new($"""INSERT INTO identities ("Hash", "UserId") VALUES {rows} ON CONFLICT DO NOTHING""",
                [user.Value, .. some]);
            if (some.Any(hash => hash[0] == IdentityMarks.ProvenName))
                yield return new("""DELETE FROM identities WHERE "UserId" = @p1 AND "Hash" LIKE @p2""",
                    user.Value, $"{IdentityMarks.AccountName}%");
        }
    }

    /// <summary>Everybody else with one of these identities.</summary>
    public async Task<HashSet<ActorId>> OthersAsync(ActorId user, IReadOnlyList<string> hashes)
    {
        var holders = await store.AmongAsync("SELECT \"UserId\" FROM identities WHERE \"Hash\"", hashes);
        return [.. holders.Select(id => new ActorId(id)).Where(holder => holder != user)];
    }

    /// <summary>Those who have applied or borrowed, and of whom no name is noted.</summary>
    public Task<List<ActorId>> NamelessAsync(TenantId tenant) => store.ReadAsync(
        new("""
            SELECT DISTINCT "UserId" FROM subjects WHERE "TenantId" = @p1 AND "UserId" IS NOT NULL AND NOT EXISTS (
                SELECT 1 FROM identities WHERE identities."UserId" = subjects."UserId"
                AND (identities."Hash" LIKE @p2 OR identities."Hash" LIKE @p3))
            """, tenant.Value, $"{IdentityMarks.ProvenName}%", $"{IdentityMarks.AccountName}%"),
        row => new ActorId(row.GetString(0)));

    /// <summary>The credentials are gone, and what was known from them.</summary>
    public Task ForgetAsync(ActorId user) => store.ChangeAsync(db => db.Identities.Where(row => row.UserId == user.Value).ExecuteDeleteAsync());

    private const int HashesAtOnce = 16;
}
