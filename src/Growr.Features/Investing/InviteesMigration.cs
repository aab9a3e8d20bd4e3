using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Investing;

/// <summary>The names under which investors were invited, and whom they can ask for an invitation.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0040_Invitees")]
internal sealed class InviteesMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("invitees",
            columns: table => new
            {
                UserId = table.Column<string>(),
                TenantId = table.Column<string>(),
                Name = table.Column<string>(),
            },
            constraints: table => table.PrimaryKey("PK_invitees", row => new { row.UserId, row.TenantId }));
        migrationBuilder.CreateTable("public_contacts",
            columns: table => new { TenantId = table.Column<string>(), Text = table.Column<string>() },
            constraints: table => table.PrimaryKey("PK_public_contacts", row => row.TenantId));
    }
}
