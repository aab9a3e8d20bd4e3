using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Metering;

/// <summary>What organizations use in each month.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0224_Usage")]
internal sealed class UsageMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("usage_counts", columns: table => new
        {
            Month = table.Column<int>(),
            OrganizationId = table.Column<string>(),
            Kind = table.Column<string>(),
            Meter = table.Column<string>(),
            Amount = table.Column<long>(),
        }, constraints: table =>
            table.PrimaryKey("PK_usage_counts", row => new { row.Month, row.OrganizationId, row.Kind, row.Meter }));
        migrationBuilder.CreateTable("counted_messages", columns: table => new
        {
            Id = table.Column<string>(),
            At = table.Column<long>(),
            IsAdded = table.Column<bool>(),
        }, constraints: table => table.PrimaryKey("PK_counted_messages", row => row.Id));
    }
}
