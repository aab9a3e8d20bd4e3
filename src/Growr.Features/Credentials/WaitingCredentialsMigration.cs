using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Credentials;

/// <summary>The credentials that wait for borrowers' own wallets.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0173_WaitingCredentials")]
internal sealed class WaitingCredentialsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) =>
        migrationBuilder.CreateTable("waiting_credentials", columns: table => new
        {
            UserId = table.Column<string>(),
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            Box = table.Column<string>(),
            ExpiresAt = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_waiting_credentials", row => new { row.UserId, row.Id }));
}
