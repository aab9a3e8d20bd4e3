using Growr.Features.Core.Store;
using Growr.Node.Hosting;

namespace Growr.Features.Rates;

/// <summary>Exchange rates of bitcoin and dollar tokens.</summary>
internal sealed class RatesFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(new RateSettings([])).Service<PriceCache>().Service<ExchangeRates>().Exported<RatesFile>()
        .Service<DollarPegs>()
        .Travels(Fate.GoesBack, "exchange_rates")
        .Table<RateRow>("exchange_rates", TableOwner.Organization, rate =>
        {
            rate.HasKey(row => new { row.TenantId, row.Token, row.CurrencyCode });
            rate.Property(row => row.Version).IsConcurrencyToken();
        })
        // A rate of the backup may have been corrected since.
        .AfterRestore("exchange_rates", (tables, _) => tables.Run("""UPDATE exchange_rates SET "SetAt" = 0"""));
}
