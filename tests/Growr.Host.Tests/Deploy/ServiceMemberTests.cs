using Growr.Host.Tests.Node.Telemetry;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

/// <summary>The service of systemd as a member of a cluster.</summary>
public sealed class ServiceMemberTests(PostgresServer server)
{
    [Fact, Requires(Need.PostgreSql, Need.Tools)]
    public async Task A_member_is_ready_and_reports_when_the_certificates_in_use_expire()
    {
        await using var machine = new DeployedMachine();
        await machine.RunAsync(
            $"""
            growr cluster certificates member --out /etc/growr
            cd /etc/growr
            head -c 32 /dev/urandom >shared.key
            {DeployedMachine.MakeCertificate}
            chmod 400 *
            """
        );
        var settings = new Dictionary<string, string> { ["GROWR_DATABASE"] = await server.NewDatabaseAsync() };
        var unit = DeployFile.Text("systemd/growr.service").Split('\n');
        foreach (var file in unit.Where(line => line.StartsWith("EnvironmentFile=", StringComparison.Ordinal)))
            foreach (var (name, value) in DeployFile.Variables($"systemd/{Path.GetFileName(file)}"))
                settings[name] = value;
        await machine.StartAsync(settings, "run", "--data", machine.Here("/data"));
        await machine.AnswersAsync("/health/ready");

        // The member goes on with the certificate that it started with.
        await machine.RunAsync("cd /etc/growr; cp -f tls.crt member.pem; cp -f tls.key member.key");
        var seen = await Scrape.OfAsync(machine.Metrics);
        Assert.InRange(DaysLeft("api"), 0.9, 1);
        Assert.InRange(DaysLeft("member"), 364, 366);
        Assert.InRange(DaysLeft("authority"), 3650, 3654);
        await machine.StopAsync();

        double DaysLeft(string use) =>
            (seen["growr_certificate_expiry_seconds", use] - TimeProvider.System.GetUtcNow().ToUnixTimeSeconds())
            / TimeSpan.SecondsPerDay;
    }
}
