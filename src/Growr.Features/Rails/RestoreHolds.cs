using Growr.Features.Core.Store;
using Growr.Features.Core.Work;

namespace Growr.Features.Rails;

/// <summary>After a restore no money leaves through a provider until its statement has been reconciled.</summary>
internal sealed class RestoreHolds(AccountsStore store)
{
    public static Mark<DateTimeOffset> Of(string provider) => Mark.Instant($"held:{provider}");

    /// <summary>From when the books may lack payouts; null if none are held.</summary>
    public Task<DateTimeOffset?> SinceAsync(TenantId tenant, string provider) => Of(provider).ReadAsync(store, tenant);

    public async Task<bool> AreOnAsync(Rail rail) => await SinceAsync(rail.Tenant, rail.Kind.Name) is not null;

    public Task LiftAsync(TenantId tenant, string provider) => store.DoAsync(db => Of(provider).ClearAsync(db, tenant));
}
