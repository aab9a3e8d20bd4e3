using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Integrations;

/// <summary>API keys and webhooks, for the other programs of an organization.</summary>
internal sealed class IntegrationsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Service<ApiKeys>()
        .Service<Webhooks>().Job<WebhookCourier>()
        .StaysBehind(Fate.Stays, "api_keys", "webhooks").StaysBehind(Fate.GoesBack, "webhook_messages")
        .OffsetColumn("webhooks", "Offset")
        .Table<ApiKeyRow>("api_keys", TableOwner.Organization, key => key.HasIndex(row => row.TenantId))
        .Table<WebhookRow>("webhooks", TableOwner.Organization, webhook =>
        {
            webhook.HasIndex(row => row.TenantId);
            webhook.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<WebhookMessageRow>("webhook_messages", TableOwner.Organization, message =>
        {
            message.HasKey(row => new { row.WebhookId, row.Offset });
            message.HasIndex(row => new { row.WebhookId, row.LoanKey, row.Offset });
        })
        .OnDeparture((db, admin) => db.Webhooks
            .Where(row => row.TenantId == admin.TenantId && row.CreatedBy == admin.Id)
            .ForEachAsync(row => (row.IsStopped, row.Version) = (true, row.Version + 1)))
        .OnNewPassword(KeptKeys.RevokeOthersAsync)
        .AfterRestore("webhooks", RestoredWebhooks.Stop);
}

internal static class IntegrationsTables
{
    extension(AccountsDb db)
    {
        public DbSet<ApiKeyRow> ApiKeys => db.Set<ApiKeyRow>();
        public DbSet<WebhookRow> Webhooks => db.Set<WebhookRow>();
        public DbSet<WebhookMessageRow> WebhookMessages => db.Set<WebhookMessageRow>();
    }
}
