using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Running;
using Growr.Web.Api;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Run;

/// <summary>
/// Some libraries generate code at their first use, which is a third of a start. A second thread has them do it while
/// the first one starts the actors. It opens no file and no connection.
/// </summary>
internal static class Preload
{
    public static Task RunAsync(NodeSettings settings) => Task.Factory.StartNew(
        () => Run(settings), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    private static void Run(NodeSettings settings)
    {
        GC.KeepAlive(RocksDbSharp.Native.Instance);
        _ = JsonSerializer.Deserialize<List<Organization>>("[]"u8, OrganizationFile.Options);
        // EF Core shares its model and its compiled queries among all contexts of one kind of database.
        using var db = new AccountsDb(settings.Database is not null
            ? AccountsDb.PostgreSql(Composition.Features, "Host=unused")
            : AccountsDb.Sqlite(Composition.Features, "Data Source=:memory:"));
        _ = db.Model;
        if (settings.Http is not null) GrowrSchema.Of(Composition.Features);
        _ = db.Users.Where(row => row.Id == "").ToQueryString();
    }
}
