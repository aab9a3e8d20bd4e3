using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Newcomers;

/// <summary>Requests to join or to invest.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0102_JoinRequests")]
internal sealed class JoinMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("join_requests", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            ProjectKey = table.Column<string>(),
            IsInvestor = table.Column<bool>(),
            AskedAt = table.Column<long>(),
            ContactHash = table.Column<string>(nullable: true),
            Person = table.Column<byte[]>(nullable: true),
            DecidedBy = table.Column<string>(nullable: true),
            UserId = table.Column<string>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_join_requests", row => row.Id));
        migrationBuilder.CreateIndex(
            "IX_join_requests_TenantId_ContactHash", "join_requests", ["TenantId", "ContactHash"], unique: true);
    }
}
