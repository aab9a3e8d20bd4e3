using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Which agent a borrower has, and the commands that were carried out.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0006_Assignment")]
internal sealed class AssignmentMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("AgentId", "users", nullable: true);
        migrationBuilder.CreateIndex("IX_users_AgentId", "users", "AgentId");
        migrationBuilder.CreateTable("commands",
            columns: table => new { Id = table.Column<string>(), Digest = table.Column<string>(), At = table.Column<long>() },
            constraints: table => table.PrimaryKey("PK_commands", row => row.Id));
        migrationBuilder.CreateIndex("IX_commands_At", "commands", "At");
    }
}
