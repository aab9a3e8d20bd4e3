using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Network.Guests;

/// <summary>Investors on other nodes, and the investors' books on both sides.</summary>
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
        migrationBuilder.CreateTable("followed_books",
            columns: table => new
            {
                OrganizationDid = table.Column<string>(),
                ProjectKey = table.Column<string>(),
                Number = table.Column<int>(),
                Book = table.Column<string>(),
                LengthBlocks = table.Column<long>(),
                TreeHash = table.Column<string>(nullable: true),
                HeardAt = table.Column<long>(nullable: true),
                IsUnreadable = table.Column<bool>(),
                IsForked = table.Column<bool>(),
                Conflict = table.Column<string>(nullable: true),
                Compared = table.Column<string>(nullable: true),
                Differs = table.Column<bool>(),
            },
            constraints: table =>
                table.PrimaryKey("PK_followed_books", row => new { row.OrganizationDid, row.ProjectKey, row.Number }));
        migrationBuilder.CreateTable("followed_loans",
            columns: table => new
            {
                Place = table.Column<string>(),
                LoanRef = table.Column<string>(),
                Loan = table.Column<string>(),
            },
            constraints: table => table.PrimaryKey("PK_followed_loans", row => new { row.Place, row.LoanRef }));
    }
}
