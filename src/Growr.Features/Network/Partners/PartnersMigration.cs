using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Partners;

[DbContext(typeof(AccountsDb))]
[Migration("0110_Partners")]
internal sealed class PartnersMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("partners",
            columns: table => new
            {
                TenantId = table.Column<string>(),
                Did = table.Column<string>(),
                Name = table.Column<string>(),
                Web = table.Column<string>(nullable: true),
                Categories = table.Column<string>(),
                IsRemoved = table.Column<bool>(),
                RecordQuestions = table.Column<long>(),
                DebtQuestions = table.Column<long>(),
            },
            constraints: table => table.PrimaryKey("PK_partners", row => new { row.TenantId, row.Did }));
        migrationBuilder.CreateTable("record_notes",
            columns: table => new
            {
                Id = table.Column<string>(),
                TenantId = table.Column<string>(),
                UserId = table.Column<string>(),
                Kind = table.Column<string>(),
                Box = table.Column<string>(),
                EndsAt = table.Column<long>(nullable: true),
            },
            constraints: table => table.PrimaryKey("PK_record_notes", row => row.Id));
        migrationBuilder.CreateIndex("IX_record_notes_UserId", "record_notes", "UserId");
    }
}
