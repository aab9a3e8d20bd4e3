using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Node.Custody;

namespace Growr.Features.Accounts;

/// <summary>
/// Keeps the accounts of an organization that goes back as they are, with their blocks, secrets and contacts. Only the
/// borrowers who have joined or registered since the backup are lost, because their credit records are.
/// </summary>
internal static class PresentAccounts
{
    public static void CarryOver(MovingData data)
    {
        data.Tables.Run("""
            UPDATE users SET "ContactHash" = "Id", "HasOperatorRights" = false, "InvitationHash" = NULL;
            UPDATE present.users SET "ContactHash" = "Id";
            """);
        HideErased(data);
        data.Tables.Run("""
            CREATE TEMP TABLE lasting AS SELECT kept."Id" FROM present.users kept LEFT JOIN main.users old USING ("Id")
            WHERE kept."Type" <> 'INVESTOR' AND CASE
                WHEN old."Id" IS NULL THEN kept."Type" <> 'BORROWER'
                WHEN 'ERASED' IN (old."Status", kept."Status") THEN false
                ELSE NOT (kept."Type" = 'BORROWER' AND old."Status" = 'INVITED' AND kept."Status" = 'ACTIVE') END
            """);
        foreach (var id in Damaged(data))
            data.Tables.Run("""
                DELETE FROM lasting WHERE "Id" = @p1;
                UPDATE main.users SET ("Status", "SecretHash") =
                    (SELECT "Status", "SecretHash" FROM present.users WHERE "Id" = @p1) WHERE "Id" = @p1;
                """, id);
        data.Tables.Run("""
            DELETE FROM recovery_codes;
            DELETE FROM users WHERE "Id" IN lasting;
            INSERT INTO users SELECT * FROM present.users WHERE "Id" IN lasting;
            INSERT INTO recovery_codes SELECT * FROM present.recovery_codes WHERE "UserId" IN lasting;
            """);
        // No copy has the hashes that need the node's pepper, but the organization stays with that node.
        foreach (var (id, hash) in data.Host.Rows(
            """SELECT "Id", "SecretHash" FROM users WHERE "TenantId" = @p1 AND "SecretHash" LIKE @p2""",
            row => (row.GetString(0), row.GetString(1)), data.Tenant.Value, $"{SecretHasher.SharedPrefix}%"))
            data.Tables.Run("""UPDATE users SET "SecretHash" = @p1 WHERE "Id" = @p2 AND "SecretHash" = @p3""",
                hash, id, SecretHasher.Lost);
    }

    // Their erasure is repeated when the organization has opened, and somebody else may have their contact by now.
    private static void HideErased(MovingData data) => data.Change(db =>
    {
        var erased = data.Erased.Select(person => person.Value).ToList();
        var gone = data.Tables.Rows(
            """SELECT "Id" FROM present.users WHERE "Status" = 'ERASED' """, row => row.GetString(0)).Intersect(erased);
        foreach (var row in gone.Select(id => db.Users.Find(id)).OfType<UserRow>())
        {
            var contact = UserLifecycle.UsesPhone(row.Type) ? UserAccounts.LostPhone : UserAccounts.LostEmail;
            row.Name = data.Keys.Seal(row, "name", "?");
            row.Contact = data.Keys.Seal(row, "contact", contact);
            row.SecretHash = null;
            row.MemberNumberHash = null;
        }
    });

    private static List<string> Damaged(MovingData data) => [.. data.Tables.Rows(
            """SELECT "Id", "Name", "Contact" FROM present.users WHERE "Id" IN lasting""",
            row => new PresentUser(
                row.GetString(0), data.Tenant.Value, (byte[])row.GetValue(1), (byte[])row.GetValue(2)))
        .Where(row => !row.OpenWith(data.Keys)).Select(row => row.Id)];

    /// <summary>What is read of a row of <c>users</c>.</summary>
    private sealed record PresentUser(string Id, string TenantId, byte[] Name, byte[] Contact) : ISealedRow
    {
        public bool OpenWith(AccountKeys keys)
        {
            try { return Opens(keys, "name", Name) && Opens(keys, "contact", Contact); }
            catch (JsonException) { return false; }
        }

        private bool Opens(AccountKeys keys, string field, byte[] box) =>
            KeyRing.Opens(() => keys.Open(this, field, box) is not null);
    }
}
