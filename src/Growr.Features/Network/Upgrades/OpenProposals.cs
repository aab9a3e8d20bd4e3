using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Imports;
using Growr.Features.Payments;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Features.Upgrades;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Network;

/// <summary>
/// Moves the proposals that releases up to 1.5.0 stored with their features into the one table. The old tables and
/// columns stay, empty, because old backups and copies are loaded into them. Only the last add-on can import all kinds.
/// </summary>
internal sealed class OpenProposals : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .UpgradeStep("proposals-into-inbox", ConvertAsync)
        .Travels(Fate.GoesBack, "reversal_requests", "provision_proposals", "import_proposals")
        .StaysBehind(Fate.GoesBack, "wallet_proposals", "remote_proposals")
        .Table<OldReversal>("reversal_requests", TableOwner.Organization, table => table.HasIndex(row => row.TenantId))
        .Table<OldProvisions>("provision_proposals", TableOwner.Organization, table => table.HasKey("TenantId"))
        .Table<OldImport>("import_proposals", TableOwner.Organization, table => table.HasKey("TenantId", "ProjectKey"))
        .Table<OldRail>("wallet_proposals", TableOwner.Organization, table => table.HasKey("TenantId", "Provider"))
        .Table<OldFundStep>("remote_proposals", TableOwner.Organization, table => table.HasKey("IntentId"))
        .Add(new TableForm(model =>
        {
            model.Entity<OldRail>().Property(row => row.Id).IsRequired();
            model.Entity<RateRow>().Property<string?>("ProposedValue");
            model.Entity<RateRow>().Property<string?>("ProposedBy");
            model.Entity<RateRow>().Property<DateTimeOffset>("ProposedAt");
            model.Entity<SpendRow>().Property<string?>("DismissedBy");
            model.Entity<SpendRow>().Property<DateTimeOffset?>("DismissedAt");
        }))
        .AfterRestore("wallet_proposals", (tables, _) => tables.Run("DELETE FROM wallet_proposals"))
        .AfterRestore("exchange_rates", (tables, _) => tables.Run("""UPDATE exchange_rates SET "ProposedAt" = 0"""));

    public static async Task ConvertAsync(GrowrNode node, TenantId tenant)
    {
        var store = node.Get<AccountsStore>();
        var queries = Tables.Select(table => $"""SELECT 1 FROM {table} WHERE "TenantId" = @p1""");
        if (await store.ReadAsync(new(string.Join(" UNION ", queries), tenant.Value), _ => true) is not [])
            await store.DoAsync(db => ConvertAsync(db, node.Get<AccountKeys>().Of(tenant), tenant));
    }

    private static async Task<bool> ConvertAsync(AccountsDb db, OrganizationKeys keys, TenantId tenant)
    {
        foreach (var row in await TakeAsync<OldReversal>())
        {
            DateOnly? day = row.ValueDay is { } number ? DateOnly.FromDayNumber(number) : null;
            var asked = new AskedReversal(row.Reason, row.IsCauseOpen ? null : row.EnteredWrongly, day);
            var id = asked.Digest(row.Id, new(row.AskedBy));
            await AddAsync(ApprovalRule.ReversingPayment.Name, row.Id, asked, row.AskedBy, row.At, id, days: 1);
        }
        foreach (var row in await TakeAsync<OldProvisions>())
            await AddAsync(
                ApprovalRule.SettingProvisions.Name, row.TenantId, row.Provisions, row.ProposedBy, row.ProposedAt);
        foreach (var row in await TakeAsync<OldImport>())
        {
            var list = new SentLoanList(row.Digest, row.On, row.Loans, row.PrincipalMinorUnits);
            await AddAsync(ApprovalRule.ImportingLoans.Name, row.ProjectKey, list, row.ProposedBy, row.At, days: 14);
        }
        foreach (var row in (await TakeAsync<OldFundStep>()).Where(row => row.IsOpen))
            await AddAsync(ApprovalRule.SigningInvestment.Name, row.IntentId, row.Wish, row.By, row.ProposedAt);
        foreach (var row in await TakeAsync<OldRail>())
        {
            var isWallet = MoneyProviders.Named(row.Provider) is null;
            var rule = isWallet ? ApprovalRule.ConnectingWallet : ApprovalRule.ConnectingProvider;
            var kind = row.Setup is null ? RailProposalKind.Ended : rule.Name;
            object change =
                row.Setup is null ? row.ConfirmedBy is not null : new ProposedRail(row.Id, row.Setup, row.IsUsedBefore);
            await AddAsync(kind, row.Provider, change, row.ConfirmedBy ?? row.ProposedBy, row.ProposedAt, row.Id);
        }
        foreach (var row in await Rows<RateRow>("ProposedValue").ToListAsync())
            await AddAsync(ApprovalRule.SettingRate.Name, $"{row.Token}/{row.CurrencyCode}",
                TakeText(row, "ProposedValue"), TakeText(row, "ProposedBy"), TimeIn(row, "ProposedAt"), days: 1);
        foreach (var row in await Rows<SpendRow>("DismissedBy").ToListAsync())
            await AddAsync(ApprovalRule.DismissingSpend.Name, SpendDismissalProposal.SubjectOf(row), row.Proof,
                TakeText(row, "DismissedBy"), TimeIn(row, "DismissedAt"));
        return true;

        IQueryable<TRow> Rows<TRow>(string filled = "TenantId") where TRow : class => db.Set<TRow>().Where(row =>
            EF.Property<string>(row, "TenantId") == tenant.Value && EF.Property<string>(row, filled) != null);

        async Task<List<TRow>> TakeAsync<TRow>() where TRow : class =>
            (await Rows<TRow>().ToListAsync()).ConvertAll(row => db.Remove(row).Entity);

        string TakeText(object row, string column)
        {
            var text = (string)db.Entry(row).CurrentValues[column]!;
            db.Entry(row).CurrentValues[column] = null;
            return text;
        }

        DateTimeOffset? TimeIn(object row, string column) => (DateTimeOffset?)db.Entry(row).CurrentValues[column];

        Task AddAsync(string kind, string subject, object change, string by, DateTimeOffset? at, string? id = null,
            int? days = null) => db.PutAsync(keys, tenant, kind,
            new Proposal<object>(subject, change, new(by), at ?? default, id), days * TimeSpan.FromDays(1));
    }

    private static readonly string[] Tables = ["reversal_requests", "provision_proposals", "import_proposals",
        "wallet_proposals", "remote_proposals", "exchange_rates", "wallet_spends"];

    private sealed record OldReversal(string Id, string TenantId, string LoanKey, string AskedBy, DateTimeOffset At,
        string Reason, bool EnteredWrongly, bool IsCauseOpen, int? ValueDay);

    private sealed record OldProvisions(
        string TenantId, string Provisions, string ProposedBy, DateTimeOffset? ProposedAt);

    private sealed record OldImport(string TenantId, string ProjectKey, string Digest, string ProposedBy,
        DateTimeOffset At, DateOnly On, int Loans, long PrincipalMinorUnits);

    private sealed record OldRail(string TenantId, string Provider, string Id, string? Setup, bool IsUsedBefore,
        string ProposedBy, DateTimeOffset ProposedAt, string? ConfirmedBy, long Version);

    private sealed record OldFundStep(string IntentId, string TenantId, string Wish, string By,
        DateTimeOffset? ProposedAt, string Command, bool IsOpen);
}
