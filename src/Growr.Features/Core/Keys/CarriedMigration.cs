using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core;

[DbContext(typeof(AccountsDb))]
[Migration("0184_Carried")]
internal sealed class CarriedMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("carried", columns: table => new
        {
            TenantId = table.Column<string>(),
            Id = table.Column<string>(),
            Answer = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_carried", row => new { row.TenantId, row.Id }));
}
