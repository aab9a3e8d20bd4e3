using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Node.Tenancy;

namespace Growr.Features.Tenancy;

/// <summary>
/// Deletes an organization for good, with its people, events, documents, keys and books. It must be suspended and,
/// unless it is a sandbox, have no open loans and owe nothing; or it has moved, and its last copy is stored. It is gone
/// at once; its data is removed in the background (`organizationDeletion`).
/// </summary>
/// <param name="Id">ID of the record.</param>
/// <param name="Name">The exact name of the organization, to confirm that you mean this one.</param>
[Needs(Act.ManageNode), OnRepeat(Repeat.OwnAnswer)]
internal sealed record DeleteOrganization(TenantId Id, string Name) : Command<OrganizationDeletion>
{
    protected override async Task<OrganizationDeletion> RunAsync(Call call)
    {
        if (call.Node.MoveOf(Id) is not null && (await call.Get<UserAccounts>().FindAsync(call.User))?.Tenant == Id)
            throw new RefusedError(Codes.IllegalState,
                "You are an admin of this organization, and would lock yourself out. Ask another operator.");
        if (call.Node.FindOrganization(Id) is { IsSandbox: false, Move: null })
            foreach (var guard in call.All<IDeletionGuard>())
                await guard.RequireDeletableAsync(Id);
        return await Task.Run(() => call.Node.Tenancy.Deletions.Begin(Id, Name).OrThrow());
    }

    // A deletion begins only once.
    protected override Task<OrganizationDeletion> RepeatAsync(Call call) => RunAsync(call);
}
