using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using Growr.Features.Core.Store;
using Growr.Node.Telemetry;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Accounts.Delivery;

/// <summary>Counts the e-mails that wait for another try, because a gauge cannot wait for the table.</summary>
internal sealed class UndeliveredMailJob(AccountsStore store, DeliverySettings settings, IMeterFactory meters)
    : Job<WholeNode>("undelivered-mail")
{
    private readonly StrongBox<int> _count = new StrongBox<int>().WithGauge(
        meters.Create("Growr.Mail"), "growr.mail.undelivered", box => box.Value,
        "E-mails that wait for another try.");

    public override bool IsOn => settings.Smtp is not null;

    public override bool RunsInDoubt => true;

    public override async Task<Next> RunAsync(WholeNode key, CancellationToken stop)
    {
        _count.Value = await store.DoAsync(db =>
            db.Dispatches.CountAsync(row => row.Channel == Channel.Email && row.Tries > 0, stop));
        return Next.Done;
    }
}
