using System.Text.Json;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Rails.Spending;

/// <summary>What has left wallets, in the export of an organization. No event has unknown spends or booked fees.
/// </summary>
internal sealed class SpendsFile(AccountsStore store) : IExportedFile
{
    public string Name => "spends.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var spend in await store.DoAsync(db => db.Spends.AsNoTracking()
            .Where(row => row.TenantId == tenant.Value && !row.IsGone).OrderBy(row => row.At).ToListAsync()))
            yield return new
            {
                spend.Provider,
                spend.Proof,
                spend.At,
                Tokens = spend.Tokens(),
                State = $"{spend.State}",
                spend.PayoutKey,
                spend.FeeSat,
                Fee = spend.Fee is null ? null : JsonSerializer.Deserialize<BookedFee>(spend.Fee),
            };
    }
}
