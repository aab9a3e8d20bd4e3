using Growr.Features.Core.Store;
using Growr.Features.Texts;
using Growr.Node.Hosting;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Delivery;

/// <summary>Mail and text messages to people who have an account, or are invited to one.</summary>
internal sealed class DeliveryFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node
        .Settings(DeliverySettings.None)
        .Service<Outbox>(OutboxOf).Scheduled<Outbox>().BeforeServing(on => on.Get<Outbox>().ResumeAsync())
        .Service<TextMessages>().Service<SmsMetrics>().Job<UndeliveredMailJob>()
        .StoredByName<Notice>().StoredByName<Channel>()
        .Travels(Fate.Stays, "sent_messages")
        .StaysBehind(Fate.GoesBack, "dispatches")
        .Table<DispatchRow>("dispatches", OfLetters, dispatch =>
        {
            dispatch.HasKey(row => row.UserId);
            dispatch.HasIndex(row => row.DueAt);
            dispatch.Property(row => row.Version).IsConcurrencyToken();
        })
        .Table<SentRow>("sent_messages", TableOwner.Organization, sent =>
        {
            sent.HasIndex(row => row.UserId);
            sent.Property(row => row.Kind).HasConversion<string>();
            sent.Property(row => row.Problem).HasConversion<string>();
        })
        .Table<DeliveryReportRow>("delivery_reports", TableOwner.Nobody,
            report => report.Property(row => row.Problem).HasConversion<string>());

    private static TableOwner OfLetters => new()
    {
        Column = "FromTenant",
        Where = $"""
            "FromTenant" = @p1 OR {AccountsFeature.OfPeople.Where}
                OR "UserId" IN (SELECT "ContactHash" FROM users WHERE "TenantId" = @p1)
            """,
    };

    private static object[] OutboxOf(GrowrNode node)
    {
        var settings = node.Settings.Find<DeliverySettings>() ?? DeliverySettings.None;
        var site = node.Settings.PublicUrl is not NodeSettings.PublicUrlDefault and var url ? url : null;
        Func<TenantId, Sender> nameOf = tenant => node.FindOrganization(tenant) is { } known
            ? Sender.Of(known) with { DialCode = settings.DialCode, Site = site }
            : new Sender("This node") { Site = site };
        Func<Notice, NoticeReader, Task<string>> detailsOf = (notice, reader) =>
            node.Features.All<NoticeDetails>().FirstOrDefault(one => one.Notice == notice)?.WriteAsync(node, reader)
            ?? Task.FromResult("");
        return [AccountsFeature.CodesOf(node, AccountsFeature.Invitation), Posts(node, settings), nameOf, detailsOf];
    }

    private static IEnumerable<IPost> Posts(GrowrNode node, DeliverySettings settings)
    {
        if (settings.Smtp is { } smtp) yield return new SmtpPost(smtp, SmtpPatience.Usual);
        if (settings.Sms is { } sms) yield return sms.Open(node.Settings.PublicUrl);
    }
}

internal static class DeliveryTables
{
    extension(AccountsDb db)
    {
        public DbSet<DispatchRow> Dispatches => db.Set<DispatchRow>();
        public DbSet<SentRow> SentMessages => db.Set<SentRow>();
        public DbSet<DeliveryReportRow> DeliveryReports => db.Set<DeliveryReportRow>();
    }
}
