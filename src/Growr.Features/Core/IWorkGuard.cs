namespace Growr.Features.Core;

/// <summary>
/// Knows why an organization may not begin new work. It is asked before uploads that change something, and before
/// commands that are neither essential nor undated.
/// </summary>
internal interface IWorkGuard
{
    /// <exception cref="RefusedError">ILLEGAL_STATE: something has to be settled first.</exception>
    Task RequireMayWorkAsync(TenantId tenant);
}
