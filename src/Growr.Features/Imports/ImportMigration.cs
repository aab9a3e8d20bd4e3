using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Imports;

/// <summary>Lists of loans that wait for a second admin.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0115_ImportProposals")]
internal sealed class ImportMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("import_proposals", columns: table => new
        {
            TenantId = table.Column<string>(),
            ProjectKey = table.Column<string>(),
            Digest = table.Column<string>(),
            ProposedBy = table.Column<string>(),
            At = table.Column<long>(),
            On = table.Column<DateOnly>(),
            Loans = table.Column<int>(),
            PrincipalMinorUnits = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_import_proposals", row => new { row.TenantId, row.ProjectKey }));
}
