using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Tenancy;

namespace Growr.Features.Newcomers;

/// <summary>Deletes a lender's logo or photo. Its admins and operators can. False if there is none.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Kind">Which picture.</param>
[Needs(Act.ManageUsers), Essential, OnRepeat(Repeat.KeptAnswer)]
internal sealed record RemoveLenderPicture(TenantId OrganizationId, LenderPictureKind Kind) : Command<bool>
{
    protected override Task<bool> RunAsync(Call call)
    {
        var tenant = call.Governed(OrganizationId).Id.Value;
        return call.Get<AccountsStore>().DoAsync(async db =>
        {
            if (await db.Set<LenderPictureRow>().FindAsync(tenant, Kind) is not { } row)
                return false;
            db.Remove(row);
            return true;
        });
    }
}
