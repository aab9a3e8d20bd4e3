using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>
/// Finds the borrower behind the name she has in a project, without opening credit records. Only keyed hashes of names
/// are stored, and erasing a record ends them: afterwards a loan leads to nobody.
/// </summary>
internal sealed class Subjects(AccountsStore store, AccountKeys keys)
{
    /// <summary>Notes whose a name is, before anything is done under it.</summary>
    public Task NoteAsync(TenantId tenant, string subjectDid, ActorId person) =>
        store.WriteAsync(Noting(tenant, subjectDid, person));

    /// <summary>The same as a part of another commit, with the application that is about to be sent.</summary>
    public Sql Noting(TenantId tenant, string subjectDid, ActorId person, LoanKey? application = null) => new(
        """
        INSERT INTO subjects ("Hash", "TenantId", "UserId", "LastApplication") VALUES (@p1, @p2, @p3, NULLIF(@p4, ''))
        ON CONFLICT ("Hash") DO UPDATE SET "LastApplication" = COALESCE(NULLIF(@p4, ''), subjects."LastApplication"),
            "UserId" = CASE WHEN NOT subjects."IsOwnerless" THEN COALESCE(subjects."UserId", @p3) END
        """,
        HashOf(tenant, subjectDid), tenant.Value, person.Value,
        application is { } key ? keys.Of(tenant).SealAlike(tenant.Value, ApplicationField, key.Value) : "");

    /// <summary>A person's last application in each project, even if that project has not heard of it yet.</summary>
    public async Task<IReadOnlyList<LoanKey>> LastApplicationsAsync(TenantId tenant, ActorId person) =>
        await store.ReadAsync(new(ApplicationsOfPerson, person.Value),
            row => new LoanKey(keys.Of(tenant).OpenAlike(tenant.Value, ApplicationField, row.GetString(0))));

    /// <summary>Whether an agent visits the borrower behind a name; null if the name was never noted.</summary>
    public async Task<bool?> IsVisitedByAsync(TenantId tenant, string subjectDid, ActorId agent) =>
        await store.ReadAsync(new(AgentOfName, HashOf(tenant, subjectDid)), row => row.TextOrNull(0)) is [var found]
            ? found == agent.Value
            : null;

    /// <summary>
    /// Notes whose several names are; null for nobody's. A name that was noted before stays as it was.
    /// </summary>
    public Task NoteAsync(TenantId tenant, IReadOnlyDictionary<string, ActorId?> owners) =>
        store.DoAsync(async db =>
        {
            foreach (var some in owners.Select(one => (Hash: HashOf(tenant, one.Key), Owner: one.Value)).Chunk(AtOnce))
            {
                var hashes = some.Select(one => one.Hash).ToList();
                await db.Subjects.Where(row => hashes.Contains(row.Hash) && row.UserId == null && !row.IsOwnerless)
                    .ExecuteDeleteAsync();
                var known = await db
                    .Subjects.Where(row => hashes.Contains(row.Hash))
                    .Select(row => row.Hash)
                    .ToListAsync();
                db.Subjects.AddRange(
                    some.Where(one => !known.Contains(one.Hash))
                        .Select(one => new SubjectRow
                        {
                            Hash = one.Hash,
                            TenantId = tenant.Value,
                            UserId = one.Owner?.Value,
                            IsOwnerless = one.Owner is null,
                        })
                );
            }
            return owners.Count;
        });

    /// <summary>Whose these names are; null for nobody's. Names that were never noted are left out.</summary>
    public Task<Dictionary<string, ActorId?>> FindAsync(TenantId tenant, IReadOnlyCollection<string> subjectDids) =>
        subjectDids.Count == 1 ? FindOneAsync(tenant, subjectDids.First()) : store.DoAsync(async db =>
        {
            var found = new Dictionary<string, ActorId?>();
            foreach (var some in subjectDids.Distinct().ToDictionary(did => HashOf(tenant, did)).Chunk(AtOnce))
            {
                var (names, hashes) = (some.ToDictionary(), some.Select(one => one.Key).ToList());
                var rows = await db.Subjects.AsNoTracking().Where(row => hashes.Contains(row.Hash)).ToListAsync();
                foreach (var row in rows.Where(row => row.UserId is not null || row.IsOwnerless))
                    found[names[row.Hash]] = row.UserId is { } person ? new ActorId(person) : null;
            }
            return found;
        });

    /// <summary>The person's record is erased: her names lead to nobody.</summary>
    public Task<int> ForgetAsync(ActorId person) =>
        store.DoAsync(db =>
            db.Subjects.Where(row => row.UserId == person.Value)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.UserId, (string?)null)
                    .SetProperty(row => row.IsOwnerless, true)
                    .SetProperty(row => row.LastApplication, (string?)null))
        );

    private async Task<Dictionary<string, ActorId?>> FindOneAsync(TenantId tenant, string name) =>
        (await store.ReadAsync(new($"""SELECT "UserId" {OfNotedName}""", HashOf(tenant, name)),
            row => row.TextOrNull(0) is { } person ? new ActorId(person) : (ActorId?)null)).ToDictionary(_ => name);

    private string HashOf(TenantId tenant, string subjectDid) => HashOf(keys.Of(tenant), tenant, subjectDid);

    public static string HashOf(OrganizationKeys keys, TenantId tenant, string subjectDid) =>
        keys.Lookup("subject", $"{tenant}\0{subjectDid}");

    private const string OfNotedName =
        """FROM subjects WHERE "Hash" = @p1 AND ("UserId" IS NOT NULL OR "IsOwnerless")""";

    private const string AgentOfName = $"""SELECT (SELECT "AgentId" FROM users WHERE "Id" = "UserId") {OfNotedName}""";

    private const string ApplicationsOfPerson =
        """SELECT "LastApplication" FROM subjects WHERE "UserId" = @p1 AND "LastApplication" IS NOT NULL""";

    public const string ApplicationField = "last application";

    // Each is a parameter of one query.
    private const int AtOnce = 500;
}
