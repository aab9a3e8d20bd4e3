using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Guests;

/// <summary>Investors on other nodes, their requests and their books.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0022_Guests")]
internal sealed class GuestsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("guests",
            columns: table => new
            {
                Id = table.Column<string>(),
                TenantId = table.Column<string>(),
                Did = table.Column<string>(),
                Name = table.Column<string>(nullable: true),
                Contact = table.Column<string>(nullable: true),
                NodeDid = table.Column<string>(nullable: true),
            },
            constraints: table => table.PrimaryKey("PK_guests", row => row.Id));
        migrationBuilder.CreateTable("guest_requests",
            columns: table => new
            {
                TenantId = table.Column<string>(),
                Place = table.Column<string>(),
                CommandId = table.Column<string>(),
                Host = table.Column<string>(),
                At = table.Column<long>(),
            },
            constraints: table =>
                table.PrimaryKey("PK_guest_requests", row => new { row.TenantId, row.Place, row.CommandId }));
        migrationBuilder.CreateTable("investors_books",
            columns: table => new
            {
                TenantId = table.Column<string>(),
                Name = table.Column<string>(),
                ProjectKey = table.Column<string>(),
                Edition = table.Column<string>(nullable: true),
                IsClosed = table.Column<bool>(),
            },
            constraints: table => table.PrimaryKey("PK_investors_books", row => new { row.TenantId, row.Name }));
    }
}
