using Growr.Features.Core.Store;
using Growr.Node.Custody;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts;

/// <summary>Gives an organization another data key, under which everything about its people is sealed anew before the old one is destroyed.</summary>
internal sealed class DataKeys(AccountsStore store, AccountKeys keys, PersonKeyFiles persons, NodeFeatures features)
{
    /// <summary>A cut is made good by calling again: until then all old keys are there.</summary>
    public Task RotateAsync(TenantId tenant) => persons.RotateTenantAsync(tenant, () => SealAllAnewAsync(tenant));

    /// <summary>Destroys the replaced keys that have come back with a backup.</summary>
    public Task FinishRotationAsync(TenantId tenant) => persons.Ring.HasOlderKeys(tenant)
        ? persons.FinishRotationAsync(tenant, () => SealAllAnewAsync(tenant))
        : Task.CompletedTask;

    private async Task SealAllAnewAsync(TenantId tenant)
    {
        // Who began before there was the new key may still seal with the old one.
        await store.SealFromAsync(tenant, persons.Ring.NewestOf(tenant));
        for (var last = ""; last is not null;) last = await SealAnewAsync(tenant, last);
        await store.DoAsync(async db =>
        {
            foreach (var encrypt in features.All<OrganizationKeyStep>()) await encrypt(db, keys, tenant);
            return true;
        });
        // And who has read a row of before still opens it.
        await store.SettleAsync();
    }

    /// <returns>The last user of this part; null when there was none left.</returns>
    private Task<string?> SealAnewAsync(TenantId tenant, string after) => store.DoAsync(async db =>
    {
        var rows = await db.Users.Where(row => row.TenantId == tenant.Value && string.Compare(row.Id, after) > 0).OrderBy(row => row.Id).Take(BatchMax).ToListAsync();
        foreach (var row in rows) SealAnew(row);
        var people = rows.ConvertAll(row => row.Id);
        foreach (var encrypt in features.All<DataKeyStep>()) await encrypt(db, keys, people);
        return rows.LastOrDefault()?.Id;
    });

    private void SealAnew(UserRow row)
    {
        (row.Name, row.Contact) = (Anew("name", row.Name)!, Anew("contact", row.Contact)!);
        (row.TotpSecret, row.TotpPending) = (Anew("totp", row.TotpSecret), Anew("totp", row.TotpPending));
        (row.StatusReason, row.InvestorProfile, row.Profile) = (Anew("reason", row.StatusReason), Anew("investor", row.InvestorProfile), Anew("profile", row.Profile));
        row.Membership = Anew("membership", row.Membership);
        row.Version++;

        byte[]? Anew(string field, byte[]? box) => box is null ? null : keys.Seal(row, field, keys.Open(row, field, box));
    }

    // Few enough that nobody else changes one of them meanwhile, but seldom.
    private const int BatchMax = 50;
}
