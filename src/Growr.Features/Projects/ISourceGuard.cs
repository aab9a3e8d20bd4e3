using Growr.Actors.Projects;

namespace Growr.Features.Projects;

/// <summary>Checks what a new source of capital asks of a feature, once its address is known to be good.</summary>
internal interface ISourceGuard
{
    /// <exception cref="RefusedError">The source cannot be added.</exception>
    Task CheckAsync(TenantId tenant, FundingSource source);
}
