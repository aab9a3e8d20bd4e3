using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>Providers of mobile money with what waits for them, and text messages that wait.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0017_PhoneWork")]
internal sealed class PhoneWorkMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.AddColumn<long>("RemindersStoppedAt", "users", nullable: true);
        migrationBuilder.AddColumn<int>("Parts", "sent_messages", nullable: true);
        migrationBuilder.CreateTable("followers", columns: table => new
        {
            TenantId = table.Column<string>(),
            Name = table.Column<string>(),
            Offset = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_followers", row => new { row.TenantId, row.Name }));
        migrationBuilder.CreateTable("rails", columns: table => new
        {
            TenantId = table.Column<string>(),
            Provider = table.Column<string>(),
            Setup = table.Column<string>(nullable: true),
            AddressId = table.Column<string>(),
            ConnectedAt = table.Column<long>(),
            IsPaused = table.Column<bool>(),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_rails", row => new { row.TenantId, row.Provider }));
        migrationBuilder.CreateTable("rail_items", columns: table => new
        {
            TenantId = table.Column<string>(),
            Kind = table.Column<string>(),
            Key = table.Column<string>(),
            At = table.Column<long>(),
            IsKnown = table.Column<bool>(),
            IsListed = table.Column<bool>(),
            DueAt = table.Column<long>(nullable: true),
            TriedAt = table.Column<long>(nullable: true),
            Payer = table.Column<string>(nullable: true),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_rail_items", row => new { row.TenantId, row.Kind, row.Key }));
        migrationBuilder.CreateIndex("IX_rail_items_TenantId_DueAt", "rail_items", ["TenantId", "DueAt"]);
        migrationBuilder.CreateIndex("IX_rail_items_TenantId_IsListed", "rail_items", ["TenantId", "IsListed"]);
        migrationBuilder.CreateTable("texts", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            UserId = table.Column<string>(),
            Kind = table.Column<string>(),
            Text = table.Column<string>(),
            Order = table.Column<long>(),
            DueAt = table.Column<long>(),
            EndsAt = table.Column<long>(),
            Tries = table.Column<int>(),
        }, constraints: table => table.PrimaryKey("PK_texts", row => row.Id));
        migrationBuilder.CreateIndex("IX_texts_TenantId_DueAt", "texts", ["TenantId", "DueAt"]);
    }
}
