namespace Growr.Features.Rates;

/// <summary>The rates of admins in an export. Those at which money was booked are in its events.</summary>
internal sealed class RatesFile(ExchangeRates rates, TimeProvider clock) : IExportedFile
{
    public string Name => "rates.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var row in await rates.RowsAsync(tenant))
            yield return new
            {
                row.Token,
                Currency = row.CurrencyCode,
                Last = row.Last(),
                Proposal = row.Proposal(clock.GetUtcNow()),
            };
    }
}
