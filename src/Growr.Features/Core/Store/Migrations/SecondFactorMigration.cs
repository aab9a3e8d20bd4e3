using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Authenticators, and the codes for those who lose theirs.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0003_SecondFactor")]
internal sealed class SecondFactorMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<byte[]>("TotpSecret", "users", nullable: true);
        migrationBuilder.AddColumn<byte[]>("TotpPending", "users", nullable: true);
        migrationBuilder.AddColumn<long>("TotpStep", "users", nullable: true);
        migrationBuilder.CreateTable("recovery_codes",
            columns: table => new { Hash = table.Column<string>(), UserId = table.Column<string>() },
            constraints: table => table.PrimaryKey("PK_recovery_codes", row => row.Hash));
        migrationBuilder.CreateIndex("IX_recovery_codes_UserId", "recovery_codes", "UserId");
    }
}
