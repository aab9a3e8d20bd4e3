using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Escrow;

[DbContext(typeof(AccountsDb))]
[Migration("0057_Escrow")]
internal sealed class EscrowMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("escrows", columns: table => new
        {
            TenantId = table.Column<string>(),
            IntentId = table.Column<string>(),
            Address = table.Column<string>(),
            Box = table.Column<string>(),
            HeldSince = table.Column<int>(nullable: true),
            HasUnsent = table.Column<bool>(),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_escrows", row => new { row.TenantId, row.IntentId }));
        migrationBuilder.CreateIndex("IX_escrows_Address", "escrows", "Address", unique: true);
        migrationBuilder.CreateTable("escrow_lines", columns: table => new
        {
            TenantId = table.Column<string>(),
            Cursor = table.Column<string>(nullable: true),
            Since = table.Column<long>(nullable: true),
            Height = table.Column<int>(),
            Trouble = table.Column<string>(nullable: true),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_escrow_lines", row => row.TenantId));
    }
}
