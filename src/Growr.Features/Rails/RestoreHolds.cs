using Growr.Features.Core.Store;
using Growr.Features.Core.Work;

namespace Growr.Features.Rails;

/// <summary>After a restore no money leaves through a provider until its statement has been reconciled.</summary>
internal sealed class RestoreHolds(AccountsStore store)
{
    public static Mark<DateTimeOffset> Of(string provider) => Mark.Instant($"held:{provider}");

    /// <summary>From when the books may lack payouts; null if none are held.</summary>
    public Task<DateTimeOffset?> SinceAsync(TenantId tenant, string provider) => Of(provider).ReadAsync(store, tenant);

    /// <summary>Also true during a <see cref="LaterHostHold"/>.</summary>
    public async Task<bool> AreOnAsync(Rail rail) => await SinceAsync(rail.Tenant, rail.Kind.Name) is not null
        || await LaterHostHold.OfAsync(store, rail.Tenant) is not null;

    /// <summary>After a move, only new secrets keep another node from paying too; null once they are replaced.
    /// </summary>
    public async Task<Refusal?> OfFormerHostAsync(TenantId tenant) =>
        await RestoreChecklist.MarkOf(RestoreTask.Host).ReadAsync(store, tenant) is null ? null : new Refusal(
            Codes.RailUnavailable, "The former host could still pay out. Replace the secrets at your providers and "
            + "wallets, and mark that task as finished on Today.");
}
