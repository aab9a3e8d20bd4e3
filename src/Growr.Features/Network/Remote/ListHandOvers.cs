using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>
/// The hand-overs that are done or proposed, oldest first: those to your fund, your own, or for an operator all.
/// </summary>
[Named("handOvers"), Needs(Act.ChangeUsers)]
internal sealed record ListHandOvers : ListQuery<Page<HandOver>>
{
    protected override async Task<Page<HandOver>> RunAsync(Call call)
    {
        var (isOperator, user) = (call.May(Act.ManageNode), call.User.Value);
        var fund = call.Scope == Scope.UsersOfOwnOrganization ? call.Tenant.Value : null;
        var rows = await call.Get<AccountsStore>().DoAsync(db => db.HandOvers.AsNoTracking()
            .Where(row => isOperator || row.TenantId == fund || row.HolderId == user).ToListAsync());
        return await this.PageOfAsync(
            rows, "hand-over/", row => $"{row.At.UtcTicks:D20}/{row.HolderId}", row => HandOver.OfAsync(call, row));
    }
}
