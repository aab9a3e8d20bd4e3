using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Timelines;

/// <summary>Notes about borrowers, and an index by which a timeline finds their requests for help.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0036_Notes")]
internal sealed class NoteMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("notes", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            UserId = table.Column<string>(),
            AuthorId = table.Column<string>(),
            At = table.Column<long>(),
            IsForAdmins = table.Column<bool>(),
            Text = table.Column<byte[]>(),
        }, constraints: table => table.PrimaryKey("PK_notes", row => row.Id));
        migrationBuilder.CreateIndex("IX_notes_UserId", "notes", "UserId");
        migrationBuilder.CreateIndex("IX_help_requests_UserId", "help_requests", "UserId");
    }
}
