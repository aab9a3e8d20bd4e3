namespace Growr.Features.Rails.Watching;

/// <summary>Present and former wallets in an export, also of rails that are no longer offered.</summary>
internal sealed class WalletsFile(Wallets wallets) : IExportedFile
{
    public string Name => "wallets.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var kind in await wallets.KnownAsync(tenant))
            foreach (var row in (await wallets.RowsAsync(tenant, kind)).Where(row => row.Setup is not null))
            {
                var setup = wallets.Opened(row.TenantId, row.Provider, row.Setup!);
                var settings = kind.Settings.Where(one => !one.IsSecret && setup.Settings.ContainsKey(one.Name))
                    .ToDictionary(one => one.Name, one => setup.Settings[one.Name]);
                yield return new { row.Provider, row.Number, row.ConnectedAt, row.IsCurrent, setup.Label, settings };
            }
    }
}
