using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Borrowers' wishes to be called, and the messages that they were sent.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0016_Help")]
internal sealed class HelpMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("help_requests", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            UserId = table.Column<string>(),
            Kind = table.Column<string>(),
            AskedAt = table.Column<long>(),
            AnsweredAt = table.Column<long>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_help_requests", row => row.Id));
        migrationBuilder.CreateIndex(
            "IX_help_requests_TenantId_AnsweredAt", "help_requests", ["TenantId", "AnsweredAt"]);
        migrationBuilder.CreateTable("sent_messages", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            UserId = table.Column<string>(),
            Kind = table.Column<string>(),
            At = table.Column<long>(),
            IsTaken = table.Column<bool>(),
        }, constraints: table => table.PrimaryKey("PK_sent_messages", row => row.Id));
        migrationBuilder.CreateIndex("IX_sent_messages_UserId", "sent_messages", "UserId");
    }
}
