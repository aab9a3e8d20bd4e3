using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Loans;
using Growr.Features.Upgrades;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Guarantees;

/// <summary>Members who stand for each other's loans, and their limits.</summary>
internal sealed class GuaranteesFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<IErasureGuard, GuaranteeGuard>().Add(GuaranteeLimitProposal.Kind).Add(HandBackProposal.Kind)
        .DeletedWithAccount((db, user) => db.Set<GuaranteeLoanRow>().Where(row => row.UserId == user))
        .DeletedWithAccount((db, user) => db.Set<GuaranteeLimitRow>().Where(row => row.UserId == user))
        .DeletedWithAccount((db, user) => db.Set<CollateralRow>().Where(row => row.UserId == user))
        .Service<CollateralRegister>().Carried(CollateralRegister.Carry)
        .Travels(Fate.GoesBack, "guarantee_loans", CollateralRow.Table).Travels(Fate.Stays, "guarantee_limits")
        .Table<CollateralRow>(
            CollateralRow.Table, TableOwner.Organization, table => table.HasKey(row => new { row.Hash, row.UserId }))
        .Table<GuaranteeLoanRow>(
            "guarantee_loans", TableOwner.Organization, table => table.HasKey(row => new { row.UserId, row.Loan }))
        .Table<GuaranteeLimitRow>(
            "guarantee_limits", TableOwner.Organization, table => table.HasKey(row => new { row.TenantId, row.UserId }))
        .Service<GuaranteeLimits>().Made<IGuaranteeRoom>(running => running.Get<GuaranteeLimits>())
        .Job<LateGuarantors>().Job<ErasedGuarantors>()
        .Service<AlikeCollateral>().Job<EarlierCollateral>()
        .UpgradeStep("alike-collateral", EarlierCollateral.MarkAsync)
        .UpgradeStep("erased-guarantors", ErasedGuarantors.MarkEarlierAsync)
        .Exported<GuarantorsFile>();
}

/// <summary>A loan with guarantees, by its sealed key, and a person who is its borrower or a guarantor.</summary>
internal sealed record GuaranteeLoanRow(string UserId, string Loan, string TenantId);

/// <summary>The organization's default has an empty user ID.</summary>
internal sealed record GuaranteeLimitRow(string TenantId, string UserId, long MinorUnits, string Currency)
{
    public Money Amount() => new(MinorUnits, Actors.Common.Currency.Parse(Currency));
}

[DbContext(typeof(AccountsDb))]
[Migration("0250_Guarantees")]
internal sealed class GuaranteesMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("guarantee_loans", columns: table => new
        {
            UserId = table.Column<string>(),
            Loan = table.Column<string>(),
            TenantId = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_guarantee_loans", row => new { row.UserId, row.Loan }));
        migrationBuilder.CreateTable("guarantee_limits", columns: table => new
        {
            TenantId = table.Column<string>(),
            UserId = table.Column<string>(),
            MinorUnits = table.Column<long>(),
            Currency = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_guarantee_limits", row => new { row.TenantId, row.UserId }));
    }
}
