using System.Data;
using System.Data.Common;
using Growr.Actors.Identity.Sessions;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounts;

/// <summary>
/// Reads sessions from the tables. Whether a token was revoked or replaced follows from columns that every release
/// writes, so it also counts if an older one has done it.
/// </summary>
internal sealed class StoredSessions(AccountsStore store) : IStoredSessions
{
    // An access token's hash shares the row of its refresh token, which saves a commit.

    public async Task<IdentitySession.Live?> FindAsync(EntityId id) =>
        (await store.ReadAsync(new Sql(Find, id.Key, id.Tenant.Value), row => SessionOf(id, row))).SingleOrDefault();

    public Task NoteUseAsync(EntityId id, IdentitySession.Live session) =>
        store.WriteAsync(new Sql(NoteUse, id.Key, session.TokenHash, session.UsedAt.ToUnixTimeMilliseconds()));

    /// <summary>A backup cannot know which of its access tokens were revoked after it was made.</summary>
    public static void ForgetAll(DbConnection tables)
    {
        if (tables.Rows(FindMigration, _ => true, AccessTokenMigration.Name) is not [])
            tables.Run("""UPDATE refresh_tokens SET "AccessHash" = NULL WHERE NOT "IsUsed" """);
    }

    private static IdentitySession.Live SessionOf(EntityId id, IDataRecord row) => new(
        new(new(row.GetString(0)), id.Tenant, row.Named<UserType>(1), row.GetBoolean(2)) { Locale = row.TextOrNull(3) },
        row.GetString(4), row.InstantOrNull(5)!.Value, row.InstantOrNull(6)!.Value);

    private const string Find = """
        SELECT u."Id", u."Type", t."IsAccessLimited", u."Locale", t."AccessHash", t."AccessEndsAt", t."AccessUsedAt"
        FROM sessions s JOIN users u ON u."Id" = s."UserId" JOIN refresh_tokens t ON t."SessionId" = s."Id"
        WHERE s."Id" = @p1 AND s."TenantId" = @p2 AND s."EndedAt" IS NULL AND u."Status" = 'ACTIVE'
            AND NOT t."IsUsed" AND t."AccessHash" IS NOT NULL
        """;

    private const string NoteUse = """
        UPDATE refresh_tokens SET "AccessUsedAt" = @p3
        WHERE "SessionId" = @p1 AND "AccessHash" = @p2 AND "AccessUsedAt" < @p3
        """;

    private const string FindMigration = """SELECT 1 FROM "__EFMigrationsHistory" WHERE "MigrationId" = @p1""";
}
