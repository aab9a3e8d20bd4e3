using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Accounts.Naming;

/// <summary>Organizations' own senders and host names.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0225_Names")]
internal sealed class NamesMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("organization_names", columns: table => new
        {
            TenantId = table.Column<string>(),
            SmsSender = table.Column<string>(nullable: true),
            MailName = table.Column<string>(nullable: true),
            HostName = table.Column<string>(nullable: true),
            SmsKey = table.Column<string>(nullable: true),
            MailKey = table.Column<string>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_organization_names", row => row.TenantId));
        foreach (var column in (string[])["HostName", "SmsKey", "MailKey"])
            migrationBuilder.CreateIndex($"IX_organization_names_{column}", "organization_names", column, unique: true);
        migrationBuilder.CreateTable("host_names", columns: table => new { Name = table.Column<string>() },
            constraints: table => table.PrimaryKey("PK_host_names", row => row.Name));
    }
}
