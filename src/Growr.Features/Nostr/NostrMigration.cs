using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Nostr;

/// <summary>Profiles, signed events, and the invoices of gifts.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0052_Nostr")]
internal sealed class NostrMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("nostr_profiles", columns: table => new
        {
            TenantId = table.Column<string>(),
            ProjectKey = table.Column<string>(),
            Name = table.Column<string>(nullable: true),
            CheckedHash = table.Column<string>(),
            IsHeld = table.Column<bool>(),
            SignedHash = table.Column<string>(),
            SignedAt = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_nostr_profiles", row => new { row.TenantId, row.ProjectKey }));
        migrationBuilder.CreateIndex("IX_nostr_profiles_Name", "nostr_profiles", "Name", unique: true);

        migrationBuilder.CreateTable("nostr_events", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            ProjectKey = table.Column<string>(),
            Kind = table.Column<int>(),
            Json = table.Column<string>(),
            At = table.Column<long>(),
            Relays = table.Column<string>(nullable: true),
            Reached = table.Column<string>(),
            SentAt = table.Column<long>(nullable: true),
            DueAt = table.Column<long>(nullable: true),
            EndsAt = table.Column<long>(nullable: true),
            Tries = table.Column<int>(),
            Problem = table.Column<string>(nullable: true),
            Reason = table.Column<string>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_nostr_events", row => row.Id));
        migrationBuilder.CreateIndex(
            "IX_nostr_events_TenantId_ProjectKey_At", "nostr_events", ["TenantId", "ProjectKey", "At"]);
        migrationBuilder.CreateIndex("IX_nostr_events_DueAt", "nostr_events", "DueAt");

        migrationBuilder.CreateTable("gifts", columns: table => new
        {
            TenantId = table.Column<string>(),
            Hash = table.Column<string>(),
            ProjectKey = table.Column<string>(),
            SourceId = table.Column<string>(),
            Wallet = table.Column<int>(),
            Sat = table.Column<long>(),
            Invoice = table.Column<string>(),
            Request = table.Column<string>(nullable: true),
            Asker = table.Column<string>(nullable: true),
            AskedAt = table.Column<long>(),
            ExpiresAt = table.Column<long>(),
            PaidAt = table.Column<long>(nullable: true),
            FundingKey = table.Column<string>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_gifts", row => new { row.TenantId, row.Hash }));
        migrationBuilder.CreateIndex(
            "IX_gifts_TenantId_ProjectKey_AskedAt", "gifts", ["TenantId", "ProjectKey", "AskedAt"]);
        migrationBuilder.CreateIndex("IX_gifts_TenantId_PaidAt", "gifts", ["TenantId", "PaidAt"]);
    }
}
