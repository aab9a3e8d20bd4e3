namespace Growr.Features.Tenancy;

/// <summary>Knows why a feature still needs an organization. Sandboxes are deleted without asking.</summary>
internal interface IDeletionGuard
{
    /// <exception cref="RefusedError">ILLEGAL_STATE: something has to be settled first.</exception>
    Task RequireDeletableAsync(TenantId tenant);
}
