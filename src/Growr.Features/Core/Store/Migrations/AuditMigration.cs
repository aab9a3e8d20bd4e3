using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>What people did.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0004_Audit")]
internal sealed class AuditMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.CreateTable("audit",
        columns: table => new
        {
            TenantId = table.Column<string>(),
            Seq = table.Column<long>(),
            At = table.Column<long>(),
            Actor = table.Column<string>(),
            Action = table.Column<string>(),
            Target = table.Column<string>(nullable: true),
            Outcome = table.Column<string>(),
            PrevHash = table.Column<string>(),
            Hash = table.Column<string>(),
        },
        constraints: table => table.PrimaryKey("PK_audit", row => new { row.TenantId, row.Seq }));
}
