using Growr.Actors.Projects;

namespace Growr.Features.Projects;

/// <summary>Knows the sources of capital whose money the node finds by itself.</summary>
internal interface IWatchedSources
{
    bool IsWatched(FundingSource source);

    /// <exception cref="RefusedError">Money for this source could not be found, or not be told from other money.
    /// </exception>
    Task CheckAsync(TenantId tenant, ProjectKey project, FundingSource source);

    /// <exception cref="RefusedError">DUPLICATE: a payer was given an address that this draft names.</exception>
    Task CheckDraftAsync(TenantId tenant, ProjectKey project);

    /// <summary>Watches the typed addresses of a project that is open.</summary>
    Task WatchAsync(Call call, ProjectKey project);

    /// <summary>The intent's own address, as its contract prints it; null for other kinds of sources.</summary>
    /// <exception cref="RefusedError">RAIL_UNAVAILABLE.</exception>
    Task<string?> AddressAsync(TenantId tenant, ProjectKey project, FundingSource source, IntentId intent);
}
