using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Run;

/// <summary>
/// Some libraries generate code at their first use, which is a third of a start. A second thread has them do it while
/// the first one starts the actors. It opens no file and no connection.
/// </summary>
internal static class Preload
{
    public static Task RunAsync(bool isPostgreSql) => Task.Factory.StartNew(
        () => Run(isPostgreSql), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private static void Run(bool isPostgreSql)
    {
        GC.KeepAlive(RocksDbSharp.Native.Instance);
        _ = JsonSerializer.Deserialize<List<Organization>>("[]"u8, OrganizationFile.Options);
        // EF Core shares its model and its compiled queries among all contexts of one kind of database.
        using var db = new AccountsDb(isPostgreSql
            ? AccountsDb.PostgreSql(Composition.Features, "Host=unused")
            : AccountsDb.Sqlite(Composition.Features, "Data Source=:memory:"));
        _ = db.Users.Where(row => row.Id == "").ToQueryString();
    }
}
