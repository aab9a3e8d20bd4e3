using System.Text.Json.Nodes;
using Growr.Host.Tests.Node.Telemetry;
using Growr.Host.Tests.Support;
using Npgsql;

namespace Growr.Host.Tests.Deploy;

/// <summary>Members as their pods start them.</summary>
public sealed class KubernetesClusterTests(PostgresServer server)
{
    private static readonly JsonNode Set = DeployFile.Yaml("kubernetes-cluster/members.yaml")["spec"]!;
    private static readonly JsonNode Container = Set["template"]!["spec"]!["containers"]![0]!;

    [Fact, Requires(Need.PostgreSql, Need.Tools, Need.Deep)]
    public async Task Pods_start_with_the_files_of_their_secret_and_one_comes_back_at_another_address()
    {
        await using DeployedMachine secrets = new(), first = new(), second = new();
        await secrets.RunAsync(
            $"""
            growr cluster certificates member --out /members
            cd /members
            head -c 32 /dev/urandom >shared.key
            {DeployedMachine.MakeCertificate}
            chmod 440 *
            """
        );
        var (secret, database) = (secrets.Here("/members"), await server.NewDatabaseAsync());
        await Task.WhenAll(StartAsync(first, "growr-0"), StartAsync(second, "growr-1"));
        await first.KillAsync();
        await StartAsync(first, "growr-0");
        foreach (var pod in (DeployedMachine[])[first, second])
            await Wait.UntilPassesAsync(async () =>
            {
                var seen = await Scrape.OfAsync(pod.Metrics);
                Assert.Equal((1, 2), (seen["growr_ready"], seen["growr_cluster_members"]));
                Assert.Equal(0, seen["growr_cluster_unreachable"]);
            });
        await first.StopAsync();

        async Task StartAsync(DeployedMachine pod, string name)
        {
            var command = ((string)Container["command"]![2]!).Split(" && exec growr ");
            await pod.RunAsync(
                $"""
                mkdir -p /members /tls /private
                ln -sf "$secret"/* /members
                ln -sf "$secret/"tls.* /tls
                {command[0]}
                """,
                ("secret", secret)
            );
            var settings = Settings(name);
            (settings["GROWR_DATABASE"], settings["GROWR_SEED_DNS"]) = (database, "127.0.0.1");
            await pod.StartAsync(settings, command[1].Split(' '));
        }
    }

    [Fact]
    public void Kubernetes_never_rolls_an_upgrade_by_itself() =>
        Assert.Equal("OnDelete", (string?)Set["updateStrategy"]?["type"]);

    [Fact]
    public void Members_are_reached_at_the_pods_own_address_and_found_by_the_headless_service()
    {
        var (settings, service) = (Settings("growr-0"), DeployFile.Yaml("kubernetes-cluster/members-service.yaml"));
        Assert.Equal(
            [settings["GROWR_CLUSTER"], settings["GROWR_CLUSTER_HTTP"]],
            Container["ports"]!.AsArray().Select(port => $"{PodAddress}:{port!["containerPort"]}")
        );
        Assert.Equal(settings["GROWR_SEED_DNS"], (string?)service["metadata"]!["name"]);
        Assert.Equal(settings["GROWR_SEED_DNS"], (string?)Set["serviceName"]);
    }

    [Fact]
    public void Members_use_the_service_and_the_secrets_that_CloudNativePG_names_after_the_database()
    {
        var database = DeployFile.Yaml("kubernetes-database/database.yaml");
        var name = (string?)database["metadata"]!["name"];
        var created = database["spec"]!["bootstrap"]!["initdb"]!;
        var pod = DeployFile.Yaml("kubernetes-database/members.yaml")["spec"]!["template"]!["spec"]!;
        var container = pod["containers"]![0]!;
        var secret = pod["volumes"]![0]!["secret"]!;
        var asked = new NpgsqlConnectionStringBuilder((string?)container["env"]![1]!["value"]);
        Assert.Equal($"{name}-rw", asked.Host);
        Assert.Equal(((string?)created["database"], (string?)created["owner"]), (asked.Database, asked.Username));
        Assert.Equal($"$({container["env"]![0]!["name"]})", asked.Password);
        Assert.Equal($"{name}-app", (string?)container["env"]![0]!["valueFrom"]!["secretKeyRef"]!["name"]);
        Assert.Equal($"{name}-ca", (string?)secret["secretName"]);
        Assert.Equal(
            $"{container["volumeMounts"]![0]!["mountPath"]}/{secret["items"]![0]!["path"]}", asked.RootCertificate);
    }

    /// <summary>The variables of a pod. Kubernetes fills in only those that are defined further up.</summary>
    private static Dictionary<string, string> Settings(string pod)
    {
        var fields = new Dictionary<string, string> { ["metadata.name"] = pod, ["status.podIP"] = PodAddress };
        var settings = ContainerTests.OfImage().Concat(DeployFile.Variables("kubernetes/settings.env")).ToDictionary();
        foreach (var variable in Container["env"]!.AsArray())
            settings[(string)variable!["name"]!] = settings.Aggregate(
                (string?)variable["value"] ?? fields[(string)variable["valueFrom"]!["fieldRef"]!["fieldPath"]!],
                (value, known) => value.Replace($"$({known.Key})", known.Value, StringComparison.Ordinal)
            );
        return settings;
    }

    private const string PodAddress = "127.0.0.1";
}
