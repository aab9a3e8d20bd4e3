using System.Net;
using System.Net.Sockets;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Run;

/// <summary>Finds mistakes on this machine that libraries would report in their own words, or not at all.</summary>
internal static class MachineCheck
{
    /// <summary>Call it before SQLite opens anything: closing a file ends this process's locks on it.</summary>
    /// <exception cref="UserError">A database file is another user's.</exception>
    public static void RequireOwnFiles(string folder)
    {
        foreach (var path in from name in (string[])["journal", "accounts", "checkpoints"]
                             from ending in (string[])["", "-wal", "-shm"]
                             select Path.Combine(folder, $"{name}.db{ending}"))
            try
            {
                if (File.Exists(path))
                    File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite).Dispose();
            }
            catch (UnauthorizedAccessException)
            {
                throw new UserError($"The user {Environment.UserName} may not read and write {path}. Correct its "
                    + $"owner and mode, for example with: chown -R {Environment.UserName} {folder}");
            }
    }

    /// <exception cref="UserError">The member cannot listen for the others.</exception>
    public static async Task RequireFreeAsync(DnsEndPoint cluster, CancellationToken stop)
    {
        try
        {
            var addresses = await Dns.GetHostAddressesAsync(cluster.Host, stop);
            // Akka.Remote takes the last IPv4 address of a name.
            var address = addresses.LastOrDefault(one => one.AddressFamily == AddressFamily.InterNetwork);
            using var listener = new TcpListener(address ?? addresses[^1], cluster.Port);
            listener.Start();
        }
        catch (SocketException fault)
        {
            throw new UserError($"Cannot listen on {cluster.Host}:{cluster.Port}: {fault.Message}. Give --cluster an "
                + "address of this machine with a free port.");
        }
    }

    /// <summary>The node starts all the same, because it takes a renewed file while it runs.</summary>
    public static void WarnOfCertificate(HttpSettings http, DateTimeOffset now, ILogger log)
    {
        if (http.Tls?.Read().TargetCertificate.NotAfter.ToUniversalTime() is { } end && end < now.UtcDateTime)
            log.LogWarning("The certificate in {File} expired on {Day:O}, so browsers and providers refuse it. "
                + "Renew it.", http.Tls.Certificate, DateOnly.FromDateTime(end));
    }
}
