using Growr.Actors.Books;
using Growr.Actors.Tenancy;

namespace Growr.Features.Live;

/// <summary>A book of an organization. Anybody can fetch a public one from the network by its key.</summary>
/// <param name="Key">Public key of the book, in z-base-32. It is found on the network by this key.</param>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Name">Name of the book, such as loans.</param>
/// <param name="IsPublic">True for the public copy, which names no person.</param>
/// <param name="LengthBlocks">Number of blocks in the book; it only grows.</param>
internal sealed record FollowedBook(string Key, TenantId OrganizationId, string Name, bool IsPublic, long LengthBlocks)
{
    /// <summary>The books a caller may follow.</summary>
    public static IEnumerable<(FollowedBook Book, BookHandle Handle)> Of(Call call) =>
        from organization in call.Node.Organizations
        where call.Node.Has(organization.Id)
        from handle in call.Node.BooksOf(organization.Id).Handles
        where handle.Kind.IsPublic || (call.Scope == Scope.OwnOrganization && organization.Id == call.Caller.Tenant)
        select (new FollowedBook(handle.Key.ToId(), organization.Id, handle.Kind.Name, handle.Kind.IsPublic, (long)handle.Core.Head.LengthBlocks), handle);
}
