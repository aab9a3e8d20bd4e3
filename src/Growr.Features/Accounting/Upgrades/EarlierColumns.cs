using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounting.Upgrades;

/// <summary>A month that was closed before release 2.1.0 keeps the columns that its exports had at the upgrade.
/// </summary>
internal static class EarlierColumns
{
    public static async Task KeepAsync(GrowrNode node, TenantId tenant)
    {
        if (node.FindOrganization(tenant) is not { } lender)
            return;
        var columns = Months.ColumnsOf(lender);
        await node.Get<AccountsStore>().ChangeAsync(db => db.Set<MonthRow>()
            .Where(row => row.TenantId == tenant.Value && row.Columns == null)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Columns, columns)));
    }
}
