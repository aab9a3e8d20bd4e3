using Growr.Actors.Tenancy;
using Growr.Features.Escrow;
using Growr.Node.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// Deletes an organization for good, with its people, events, documents, keys and books. It must be suspended and,
/// unless it is a sandbox, have no open loans and owe nothing. It is gone at once; its data is removed in the
/// background (`organizationDeletion`).
/// </summary>
/// <param name="Id">ID of the record.</param>
/// <param name="Name">The exact name of the organization, to confirm that you mean this one.</param>
[Needs(Act.ManageNode)]
internal sealed record DeleteOrganization(TenantId Id, string Name) : Command<OrganizationDeletion>
{
    protected override async Task<OrganizationDeletion> RunAsync(Call call)
    {
        // Its investor may have no other copy of the descriptor.
        if (call.Node.Organizations.Any(one => one.Id == Id && !one.IsSandbox)
            && (await call.Get<Escrows>().AllAsync(Id)).Exists(one => one.HasMoney()))
            throw new RefusedError(Codes.IllegalState,
                "An investor still has money in an escrow of this organization. It must go back first.");
        return await Task.Run(() => call.Node.Tenancy.Deletions.Begin(Id, Name).OrThrow());
    }
}
