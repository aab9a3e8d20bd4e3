using Growr.Actors.Identity.Jose;
using Growr.Actors.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>The organizations that a caller may see, and how they are shown.</summary>
internal static class OrganizationAccess
{
    /// <summary>Null when there is none.</summary>
    public static Organization? FindOrganization(this Call call, TenantId id) =>
        call.Scope == Scope.Any || id == call.Tenant ? call.Node.FindOrganization(id) : null;

    /// <summary>An admin's own organization, or any for an operator.</summary>
    /// <exception cref="RefusedError">FORBIDDEN or NOT_FOUND.</exception>
    public static Organization Governed(this Call call, TenantId id)
    {
        call.Needs(Scope.AdminsOfAnyOrganization, Scope.UsersOfOwnOrganization);
        return call.Node.FindOrganization(id) is { } found
            && (call.Scope == Scope.AdminsOfAnyOrganization || id == call.Tenant)
            ? found
            : throw RefusedError.NotFound("No such organization.");
    }

    public static async Task<OrganizationView> ShownAsync(this Call call, Organization one)
    {
        var node = call.Node;
        var did = node.Guard.Read<string>(one.Id, () => [node.Verifiers.SignerOf(one.Id).Did()]);
        var date = node.Guard.HasStopped(one.Id) ? null : await node.Dates.OfAsync(one.Id);
        return OrganizationView.Of(one, date, did is [var known] ? known : "") with
        {
            StopReason = call.Caller.Role == Role.NodeOperator ? node.WhyStopped(one.Id) : null,
        };
    }

    /// <summary>Changes an organization, or throws why not.</summary>
    public static Organization Change(this Call call, TenantId id, OrganizationChange change) =>
        call.Node.ChangeOrganization(id, change).OrThrow();
}
