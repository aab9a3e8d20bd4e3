using Growr.Actors.Tenancy;
using Growr.Features.Tenancy;

namespace Growr.Features.Backups;

/// <summary>Operators see to all backups, and admins to the copies of their own organization.</summary>
internal static class CopyAccess
{
    /// <returns>Null for the node's own backups.</returns>
    /// <exception cref="RefusedError">FORBIDDEN or NOT_FOUND.</exception>
    public static TenantId? OwnerOfBackups(this Call call, TenantId? organizationId)
    {
        if (organizationId is { } id)
            return call.Governed(id).Id;
        Gate.ScopeOf(call.Caller, Access.To(Act.ManageNode));
        return null;
    }

    public static void RequireMovable(Organization organization)
    {
        if (organization.IsFund)
            throw new RefusedError(Codes.IllegalState, "A fund cannot be copied or moved without its whole node.");
    }
}
