using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Tells who keeps an organization's people in memory which of them changed. Rows stay when people go, and each change
/// of one counts its version up.
/// </summary>
internal sealed class MemberChanges(AccountsStore store, UserAccounts users)
{
    // Grouped by what the index is sorted by; SQLite would sort all rows for any other group.
    private readonly Func<AccountsDb, string, Task<MemberStamp?>> _stamp = EF.CompileAsyncQuery(
        (AccountsDb db, string tenant) =>
            db.Set<UserRow>().Where(row => row.TenantId == tenant).GroupBy(row => row.TenantId)
            .Select(all => new MemberStamp(all.Count(), all.Sum(row => row.Version))).SingleOrDefault());

    /// <summary>How many people there are, and the sum of their versions: another pair after any change.</summary>
    public Task<MemberStamp> StampAsync(TenantId organization) =>
        store.DoAsync(async db => await _stamp(db, organization.Value) ?? MemberStamp.Nobody);

    /// <summary>The people whose rows have another version than the ones known.</summary>
    public Task<List<MemberRow>> SinceAsync(TenantId organization, IReadOnlyDictionary<string, long> known) =>
        store.DoAsync(async db =>
        {
            var versions = await db
                .Users.Where(row => row.TenantId == organization.Value)
                .Select(row => new { row.Id, row.Version })
                .ToListAsync();
            var found = new List<MemberRow>();
            foreach (
                var some in versions
                    .Where(row => !known.TryGetValue(row.Id, out var version) || version != row.Version)
                    .Select(row => row.Id)
                    .Chunk(AtOnce)
            )
                found.AddRange(
                    (await db.Users.AsNoTracking().Where(row => some.Contains(row.Id)).ToListAsync()).Select(
                        row => new MemberRow(new MemberPlace(row.CreatedAt, row.Id), users.Shown(row), row.Version)
                    )
                );
            return found;
        });

    // Each is a parameter of one query.
    private const int AtOnce = 500;
}

/// <summary>How many people an organization has, and the sum of their rows' versions.</summary>
internal sealed record MemberStamp(int Count, long Versions)
{
    public static readonly MemberStamp Nobody = new(0, 0);
}

/// <summary>Somebody as read from the tables.</summary>
internal sealed record MemberRow(MemberPlace Place, User User, long Version)
{
    public override string ToString() => $"{User}";
}
