using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>By what two accounts are known to be one person's.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0008_Identity")]
internal sealed class IdentityMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("identities",
            columns: table => new { Hash = table.Column<string>(), UserId = table.Column<string>() },
            constraints: table => table.PrimaryKey("PK_identities", row => new { row.Hash, row.UserId }));
        migrationBuilder.CreateIndex("IX_identities_UserId", "identities", "UserId");
    }
}
