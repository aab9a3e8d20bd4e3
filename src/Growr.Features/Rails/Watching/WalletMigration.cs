using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Rails.Watching;

/// <summary>Wallets, their places, and what was seen there.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0041_Wallets")]
internal sealed class WalletMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("wallets", columns: table => new
        {
            TenantId = table.Column<string>(),
            Provider = table.Column<string>(),
            Number = table.Column<int>(),
            Setup = table.Column<string>(nullable: true),
            ConnectedAt = table.Column<long>(),
            IsCurrent = table.Column<bool>(),
            IsPaused = table.Column<bool>(),
            IsRestored = table.Column<bool>(),
            Cursor = table.Column<string>(nullable: true),
            Since = table.Column<long>(),
            ReadUntil = table.Column<long>(),
            IsReadAgain = table.Column<bool>(),
            Height = table.Column<long>(nullable: true),
            Trouble = table.Column<string>(nullable: true),
            TroubleSince = table.Column<long>(nullable: true),
            PlacesVersion = table.Column<long>(),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_wallets", row => new { row.TenantId, row.Provider, row.Number }));
        migrationBuilder.CreateTable("wallet_proposals", columns: table => new
        {
            TenantId = table.Column<string>(),
            Provider = table.Column<string>(),
            Id = table.Column<string>(),
            Setup = table.Column<string>(nullable: true),
            IsUsedBefore = table.Column<bool>(),
            ProposedBy = table.Column<string>(),
            ProposedAt = table.Column<long>(),
            ConfirmedBy = table.Column<string>(nullable: true),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_wallet_proposals", row => new { row.TenantId, row.Provider }));
        migrationBuilder.CreateTable("wallet_keys", columns: table => new
        {
            Id = table.Column<string>(),
            Holder = table.Column<string>(),
        }, constraints: table => table.PrimaryKey("PK_wallet_keys", row => row.Id));
        migrationBuilder.CreateTable("wallet_places", columns: table => new
        {
            TenantId = table.Column<string>(),
            Provider = table.Column<string>(),
            Place = table.Column<string>(),
            Wallet = table.Column<int>(),
            Branch = table.Column<int>(),
            Number = table.Column<int>(),
            KeyId = table.Column<string>(nullable: true),
            AddedIn = table.Column<long>(),
            Owner = table.Column<string>(nullable: true),
            Code = table.Column<string>(nullable: true),
            Until = table.Column<long>(nullable: true),
            IsPaid = table.Column<bool>(),
        }, constraints: table =>
            table.PrimaryKey("PK_wallet_places", row => new { row.Place, row.Provider, row.TenantId }));
        Index("wallet_places", "TenantId", "Provider", "AddedIn");
        Index("wallet_places", "TenantId", "Owner");
        Index("wallet_places", "KeyId", "Number");
        migrationBuilder.CreateTable("wallet_codes", columns: table => new
        {
            Code = table.Column<string>(),
            TenantId = table.Column<string>(),
            Place = table.Column<string>(),
            At = table.Column<long>(),
            Until = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_wallet_codes", row => row.Code));
        Index("wallet_codes", "TenantId", "Place");
        migrationBuilder.CreateTable("wallet_sightings", columns: table => new
        {
            TenantId = table.Column<string>(),
            Key = table.Column<string>(),
            Provider = table.Column<string>(),
            Proof = table.Column<string>(),
            Hash = table.Column<string>(nullable: true),
            At = table.Column<long>(),
            SeenAt = table.Column<long>(),
            Place = table.Column<string>(),
            Token = table.Column<string>(),
            Units = table.Column<string>(),
            Digits = table.Column<int>(),
            Confirmations = table.Column<int>(),
            Needed = table.Column<int>(),
            State = table.Column<int>(),
            IsOwn = table.Column<bool>(),
            IsUnsure = table.Column<bool>(),
            IsSought = table.Column<bool>(),
            ProjectKey = table.Column<string>(nullable: true),
            LoanKey = table.Column<string>(nullable: true),
            IntentId = table.Column<string>(nullable: true),
            IsListed = table.Column<bool>(),
            IsDelayed = table.Column<bool>(),
            DueAt = table.Column<long>(nullable: true),
            LookedAt = table.Column<long>(nullable: true),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_wallet_sightings", row => new { row.TenantId, row.Key }));
        Index("wallet_sightings", "TenantId", "DueAt");
        Index("wallet_sightings", "TenantId", "IsListed");
        Index("wallet_sightings", "TenantId", "Hash");
        Index("wallet_sightings", "TenantId", "Place");
        Index("wallet_sightings", "TenantId", "LoanKey");
        Index("wallet_sightings", "TenantId", "IntentId");
        Index("wallet_sightings", "TenantId", "SeenAt");

        void Index(string table, params string[] columns) =>
            migrationBuilder.CreateIndex($"IX_{table}_{string.Join('_', columns)}", table, columns);
    }
}
