using System.Diagnostics.Metrics;
using System.Security.Cryptography.X509Certificates;
using Growr.Actors.Feeds;
using Growr.Node.Clustering;
using Growr.Node.Databases;
using Growr.Node.Running;
using Microsoft.Extensions.Logging.Abstractions;

namespace Growr.Node.Telemetry;

/// <summary>The state of a node as metrics. Nothing is looked at unless a collector asks.</summary>
internal sealed class NodeMetrics : IDisposable
{
    private readonly Meter _meter = new("Growr.Node");
    private volatile Readiness? _readiness;
    private volatile bool _isReady;

    public NodeMetrics() =>
        _meter.CreateObservableGauge("growr.ready", () => _isReady ? 1 : 0, null,
            "1 while the node can do its work, as /health/ready reports.");

    /// <summary>From now on a node that has started is measured.</summary>
    public void Watch(GrowrNode node, TlsFiles? ofApi = null)
    {
        _readiness = node.Readiness;
        var folder = Path.GetFullPath(node.Settings.DataFolder);
        var quarantine = new FeedQuarantine(Path.Combine(folder, NodeFolder.QuarantineName));
        _meter.CreateObservableGauge(
            "growr.books.out_of_service",
            () => quarantine.Keys.Union(CoresOutOfService.Keys).Count(),
            null,
            "Books that are damaged, or signed in two ways."
        );
        _meter.CreateObservableGauge(
            "growr.disk.free",
            () => new DriveInfo(folder).AvailableFreeSpace,
            "By",
            "Bytes that are left for the data folder."
        );
        _meter.CreateObservableGauge("growr.date.in_doubt", () => node.Settings.Clock.IsInDoubt ? 1 : 0, null,
            "1 while the date of the clock waits for a confirmation.");
        _meter.CreateObservableGauge("growr.days.behind", () => DaysBehind(node).Max(), null,
            "The most days that a business date is behind the clock.");
        _meter.CreateObservableGauge("growr.days.ahead", () => -DaysBehind(node).Min(), null,
            "The most days that a business date is ahead of the clock.");
        _meter.CreateObservableGauge("growr.organizations.stopped",
            () => node.Organizations.Count(organization => node.Guard.HasStopped(organization.Id)), null,
            "Organizations that are stopped, because some of their data cannot be used.");
        DatabaseMetrics.Observe(_meter, node.Folder.Databases);
        var certificates = Certificates(node.Settings, ofApi).ToList();
        _meter.CreateObservableGauge(
            "growr.certificate.expiry",
            () => certificates.Select(expiry => expiry()),
            "s",
            "Unix time at which a certificate expires, by use (api, member, authority)."
        );
    }

    /// <summary>Finds out what a gauge cannot wait for.</summary>
    public async Task RefreshAsync() => _isReady = _readiness is { } parts && await parts.FindSilentAsync() is null;

    public void Dispose() => _meter.Dispose();

    private static IEnumerable<int> DaysBehind(GrowrNode node) =>
        node.OrganizationsHere.Select(node.Dates.DaysBehind).Append(0);

    private static IEnumerable<Func<Measurement<long>>> Certificates(NodeSettings settings, TlsFiles? ofApi)
    {
        if (ofApi is { } files)
        {
            // The API logs files that cannot be used.
            var api = new RenewedCertificate(files, settings.Clock, NullLogger.Instance);
            yield return () => Expiry("api", api.Current.TargetCertificate);
        }
        if (settings.MemberTls is not { } members)
            yield break;
        // Read once: members keep these until they restart, also when the files are renewed.
        var (own, authority) = (members.Own.Read().TargetCertificate, new X509Certificate2Collection());
        authority.ImportFromPemFile(members.Authority);
        yield return () => Expiry("member", own);
        yield return () => Expiry("authority", authority.MinBy(one => one.NotAfter)!);
    }

    private static Measurement<long> Expiry(string use, X509Certificate2 certificate) =>
        new(new DateTimeOffset(certificate.NotAfter).ToUnixTimeSeconds(), [new("use", use)]);
}
