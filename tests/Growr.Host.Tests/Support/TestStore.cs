using Growr.Features.Core.Store;
using Growr.Host.Run;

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
}
