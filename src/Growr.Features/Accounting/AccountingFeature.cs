using Growr.Features.Accounting.Upgrades;
using Growr.Features.Core.Store;
using Growr.Features.Tenancy;
using Growr.Features.Upgrades;
using Growr.Node.Hosting;

namespace Growr.Features.Accounting;

/// <summary>Loans, payments and capital in double entry, and the months that are closed.</summary>
internal sealed class AccountingFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<Ledger>().Service<Months>().Service<MonthCheckpoints>().Job<MonthHashes>().Exported<MonthsFile>()
        .Travels(Fate.GoesBack, "closed_months").Travels(Fate.Stays, "provision_tables")
        .OffsetColumn("closed_months", "Offset")
        .UpgradeStep("columns-of-closed-months", EarlierColumns.KeepAsync)
        .Service<IMoneyAccounts, MoneyAccounts>()
        .Table<MonthRow>("closed_months", TableOwner.Organization, months =>
        {
            months.HasKey(row => new { row.TenantId, row.Number });
            months.Property(row => row.Id).IsRequired().IsConcurrencyToken();
            months.Property(row => row.ClosedBy).IsConcurrencyToken();
        })
        .Table<ProvisionRow>("provision_tables", TableOwner.Organization, tables => tables.HasKey(row => row.TenantId))
        // SQLite's accounts are copied a moment after its journal, and may have a month whose events are missing.
        .AfterRestore("closed_months",
            (tables, events) => tables.Run("""DELETE FROM closed_months WHERE "Offset" > @p1""", events));
}
