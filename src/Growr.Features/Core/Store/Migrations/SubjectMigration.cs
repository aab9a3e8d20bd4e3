using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Which borrower a name in a project belongs to.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0013_Subject")]
internal sealed class SubjectMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable(
            "subjects",
            columns: table => new
            {
                Hash = table.Column<string>(),
                TenantId = table.Column<string>(),
                UserId = table.Column<string>(nullable: true),
            },
            constraints: table => table.PrimaryKey("PK_subjects", row => row.Hash)
        );
        migrationBuilder.CreateIndex("IX_subjects_TenantId", "subjects", "TenantId");
        migrationBuilder.CreateIndex("IX_subjects_UserId", "subjects", "UserId");
    }
}
