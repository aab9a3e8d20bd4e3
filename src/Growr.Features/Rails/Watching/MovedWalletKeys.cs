using System.Text.Json;
using Growr.Actors.Rails;

namespace Growr.Features.Rails.Watching;

/// <summary>Lets the next host of an organization recognize its wallets.</summary>
internal static class MovedWalletKeys
{
    public static void Carry(Carrying carrying)
    {
        foreach (var row in carrying.Rows<WalletRow>())
            carrying.Text($"wallet|{row.TenantId}", row.Provider, row.Setup);
        foreach (var (_, given) in carrying.Data.Events<PlaceGiven>())
            if (given.Place.Purpose is { SourceId: { } source, ProjectKey: var project })
                carrying.IdIfUsed(given.Place.Code,
                    keys => PayPlaces.CodeOf(keys, carrying.Tenant, WatchedSources.OrderIdOf(project, source)));
    }

    /// <summary>
    /// Hashes the wallets with the new host's key. Otherwise one could be connected as a new wallet, which would give
    /// its addresses a second time, or a neighbour could count the same money.
    /// </summary>
    public static void Arrive(MovingData data) => data.Change(db =>
    {
        var ids = db.Places.Where(place => place.KeyId != null && place.Number == 0).AsEnumerable()
            .Select(first => WalletConnections.HashOf(data.Keys, first.Provider, first.Place)).ToHashSet();
        foreach (var wallet in db.Wallets.Where(row => row.Setup != null).ToList())
            if (RehashAccount(data, wallet) is { } account)
                ids.Add(account);
        var holder = WalletConnections.HolderOf(data.Keys, data.Tenant);
        var holders = ids.ToDictionary(id => id, id => HolderAtHost(data, id));
        db.WalletKeys.AddRange(
            ids.Where(id => holders[id] is null).Select(id => new WalletKeyRow { Id = id, Holder = holder }));
        if (holders.Values.Any(known => known is not null && known != holder))
            data.Clash("Another organization has connected one of its wallets to this node.");
    });

    private static string? HolderAtHost(MovingData data, string id) => data.Host
        .Rows("""SELECT "Holder" FROM wallet_keys WHERE "Id" = @p1""", row => row.GetString(0), id).SingleOrDefault();

    // A wallet with invoices has no first address. Its label names its relay, and the two keys of its account.
    private static string? RehashAccount(MovingData data, WalletRow wallet)
    {
        var keys = data.Keys.Of(data.Tenant);
        var place = $"wallet|{data.Tenant}";
        var setup = JsonSerializer.Deserialize<WalletSetup>(keys.OpenAlike(place, wallet.Provider, wallet.Setup!))!;
        if (setup.Label?.Split(' ') is not [_, var walletKey, var clientKey]) return null;
        var account = WalletConnections.HashOf(data.Keys, wallet.Provider, $"{walletKey}:{clientKey}");
        var rehashed = JsonSerializer.Serialize(setup with { Account = account });
        wallet.Setup = keys.SealAlike(place, wallet.Provider, rehashed);
        return account;
    }
}
