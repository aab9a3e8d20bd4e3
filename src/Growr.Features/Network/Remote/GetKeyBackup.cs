using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Operating;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network.Remote;

/// <summary>Whether the key with which you sign for an investment on another node would survive a restore.</summary>
/// <param name="Id">ID of the remote intent.</param>
[Named("remoteKeyBackup"), Needs(Act.HandleIntents)]
internal sealed record GetKeyBackup(string Id) : Query<BackupCover>
{
    // Keys derive from the holder's ID, so any backup with the holder has them. A fund is older than its accounts.
    public static async Task<BackupCover> OfAsync(Call call, RemoteDeal deal)
    {
        var holder = deal.Row.HolderId;
        var oldest = await call.Get<AccountsStore>().DoAsync(db => db.Users
            .Where(row => row.Id == holder || row.TenantId == holder)
            .OrderBy(row => row.CreatedAt).Select(row => row.CreatedAt).Take(1).ToListAsync());
        return await call.Get<IAutomaticBackups>().CoverAsync(oldest.Append(deal.Row.CreatedAt).Min());
    }

    protected override async Task<BackupCover> RunAsync(Call call) => await OfAsync(call, await call.DealAsync(Id));
}
