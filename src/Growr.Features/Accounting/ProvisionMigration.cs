using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounting;

/// <summary>Tables of provisions that wait for a second admin.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0085_ProvisionProposals")]
internal sealed class ProvisionMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("provision_proposals", columns: table => new
        {
            TenantId = table.Column<string>(),
            Provisions = table.Column<string>(),
            ProposedBy = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_provision_proposals", row => row.TenantId));
}
