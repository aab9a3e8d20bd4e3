using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Growr.Features.Core.Store.Migrations;

/// <summary>API keys and webhooks.</summary>
[DbContext(typeof(AccountsDb))]
[Migration("0015_Integration")]
internal sealed class IntegrationMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder)
    {
        migrationBuilder.CreateTable("api_keys", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            OwnerId = table.Column<string>(),
            Name = table.Column<string>(),
            Rights = table.Column<string>(),
            CreatedAt = table.Column<long>(),
            ExpiresAt = table.Column<long>(),
            RevokedAt = table.Column<long>(nullable: true),
            LastUsedAt = table.Column<long>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_api_keys", row => row.Id));
        migrationBuilder.CreateTable("webhooks", columns: table => new
        {
            Id = table.Column<string>(),
            TenantId = table.Column<string>(),
            SealedUrl = table.Column<string>(),
            Topics = table.Column<string>(),
            CreatedBy = table.Column<string>(),
            CreatedAt = table.Column<long>(),
            SecretId = table.Column<string>(),
            FormerSecretId = table.Column<string>(nullable: true),
            FormerSecretEndsAt = table.Column<long>(nullable: true),
            Offset = table.Column<long>(),
            LastDeliveredAt = table.Column<long>(nullable: true),
            FailingSince = table.Column<long>(nullable: true),
            PausedUntil = table.Column<long>(nullable: true),
            IsStopped = table.Column<bool>(),
            Version = table.Column<long>(),
        }, constraints: table => table.PrimaryKey("PK_webhooks", row => row.Id));
        migrationBuilder.CreateTable("webhook_messages", columns: table => new
        {
            WebhookId = table.Column<string>(),
            Offset = table.Column<long>(),
            TenantId = table.Column<string>(),
            LoanKey = table.Column<string>(),
            MessageId = table.Column<string>(),
            Type = table.Column<string>(),
            Body = table.Column<string>(),
            Tries = table.Column<int>(),
            DueAt = table.Column<long>(),
            LastStatus = table.Column<int>(nullable: true),
        }, constraints: table => table.PrimaryKey("PK_webhook_messages", row => new { row.WebhookId, row.Offset }));
        migrationBuilder.CreateIndex("IX_api_keys_TenantId", "api_keys", "TenantId");
        migrationBuilder.CreateIndex("IX_webhooks_TenantId", "webhooks", "TenantId");
        migrationBuilder.CreateIndex(
            "IX_webhook_messages_WebhookId_LoanKey_Offset", "webhook_messages", ["WebhookId", "LoanKey", "Offset"]);
    }
}
