using System.Text.Json;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Providers.Lightning;

/// <summary>A wallet of an organization that has moved. Its connection can spend, so no copy contains it.</summary>
internal sealed class WalletLeftBehind : IWatched
{
    public static void RemoveConnections(MovingData data) => data.Change(db =>
    {
        var keys = data.Keys.Of(data.Tenant);
        foreach (var row in db.Wallets.Where(row => row.Setup != null).ToList())
        {
            var place = $"wallet|{row.TenantId}";
            var setup = JsonSerializer.Deserialize<WalletSetup>(keys.OpenAlike(place, row.Provider, row.Setup!))!;
            if (setup.Settings.Remove(LightningRail.Connection))
                row.Setup = keys.SealAlike(place, row.Provider, JsonSerializer.Serialize(setup));
        }
    });

    public Task<PayPlace?> PlaceAsync(PlaceWish wish, CancellationToken stop) => Task.FromResult<PayPlace?>(null);

    public Task<Sighted?> WatchAsync(Watch watch, CancellationToken stop) =>
        throw new RailTroubleException("The connection of this wallet stayed at the former host.");
}
