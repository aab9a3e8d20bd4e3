using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts.Delivery;

/// <summary>What gateways answer and report about text messages.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0031_DeliveryReports")]
internal sealed class DeliveryReportMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<string>("Problem", "sent_messages", nullable: true);
        migrationBuilder.AddColumn<string>("ReportId", "sent_messages", nullable: true);
        migrationBuilder.CreateTable("delivery_reports", columns: table => new
        {
            Id = table.Column<string>(),
            Problem = table.Column<string>(nullable: true),
            At = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_delivery_reports", row => row.Id));
    }
}
