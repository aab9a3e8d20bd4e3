using Growr.Actors.Common;
using Growr.Features.Core.Store;
using Growr.Host.Run;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Growr.Host.Tests.Support;

/// <summary>Opens the tables of the accounts without a node.</summary>
internal static class TestStore
{
    public static async Task<AccountsStore> OpenAsync(
        string folder, string? database = null, string? holder = null, SealingFence? fence = null)
    {
        var store = AccountsStore.Of(Composition.Features, folder, database, holder, fence);
        await store.MigrateAsync();
        return store;
    }

    /// <summary>The file in a folder as it is, with interceptors for what EF Core sends.</summary>
    public static AccountsStore OfFile(string folder, params IInterceptor[] interceptors)
    {
        var file = new SqliteDatabase(Path.Combine(folder, "accounts.db"));
        var options = AccountsDb.Sqlite(Composition.Features, file.ConnectionString);
        return new(file, new DbContextOptionsBuilder<AccountsDb>(options).AddInterceptors(interceptors).Options);
    }
}
