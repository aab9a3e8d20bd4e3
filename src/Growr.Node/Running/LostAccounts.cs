using System.Data.Common;
using Growr.Actors.Common;
using Growr.Node.Tenancy;
using Growr.Node.Upgrades;

namespace Growr.Node.Running;

/// <summary>
/// A node that has lost its accounts would look new, and give its organizations to whoever uses the setup code.
/// </summary>
internal static class LostAccounts
{
    /// <exception cref="UserError">People have made requests, and nobody has an account.</exception>
    public static void RequireNone(string folder, string? database)
    {
        var file = Path.Combine(folder, TenantTables.AccountsFile);
        if (Read(NodeFolder.JournalName, HasEvents) && !Read(TenantTables.AccountsFile, HasUsers)
            && Read(NodeFolder.JournalName, HasRequests))
            throw new UserError($"{(database is null ? file : "The database")} has no accounts, although the node has "
                + "organizations. They were deleted or lost. Put them back, or restore the newest good backup.");

        bool Read(string name, Func<DbConnection, bool> read) => database is null
            ? UpgradeCheck.Read(Path.Combine(folder, name), read)
            : new PostgresDatabase(database).UseNow(read);
    }

    private static bool HasEvents(DbConnection journal) => journal.NewestOffset() > 0;

    private static bool HasUsers(DbConnection accounts) =>
        accounts.Has("users") && accounts.Scalar("SELECT 1 FROM users LIMIT 1") is not null;

    // A demo needs no accounts. Its admin is a plain name, which no account's ID is.
    private static bool HasRequests(DbConnection journal) =>
        journal.HasEventWith("\"commandId\":\"api:"u8.ToArray())
        && !journal.HasEventWith("\"by\":\"admin\""u8.ToArray());
}
