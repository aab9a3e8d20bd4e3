namespace Growr.Features.Rates;

/// <summary>The rates of admins in an export. Those at which money was booked are in its events.</summary>
internal sealed class RatesFile(ExchangeRates rates) : IExportedFile
{
    public string Name => "rates.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        var set = (await rates.RowsAsync(tenant)).ToDictionary(row => (row.CurrencyCode, row.Token));
        var open = (await rates.ProposalsAsync(tenant))
            .ToDictionary(proposal => (proposal.Rate.Currency.Code, proposal.Rate.Token));
        foreach (var (currency, token) in set.Keys.Union(open.Keys).Order())
            yield return new
            {
                Token = token,
                Currency = currency,
                Last = set.GetValueOrDefault((currency, token))?.Last(),
                Proposal = open.GetValueOrDefault((currency, token)),
            };
    }
}
