using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounting;

/// <summary>Closed months, and tables of provisions.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0034_Months")]
internal sealed class MonthMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("closed_months", columns: table => new
        {
            TenantId = table.Column<string>(),
            Number = table.Column<int>(),
            Id = table.Column<string>(),
            Month = table.Column<int>(),
            Offset = table.Column<long>(),
            FundingBlocks = table.Column<long>(),
            Provisions = table.Column<string>(),
            Report = table.Column<string>(),
            Postings = table.Column<string>(),
            ProposedBy = table.Column<string>(),
            ProposedAt = table.Column<long>(),
            ClosedBy = table.Column<string>(nullable: true),
            ClosedAt = table.Column<long>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_closed_months", row => new { row.TenantId, row.Number }));
        migrationBuilder.CreateTable("provision_tables", columns: table => new
        {
            TenantId = table.Column<string>(),
            Provisions = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_provision_tables", row => row.TenantId));
    }
}
