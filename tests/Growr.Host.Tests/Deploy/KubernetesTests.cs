using System.Globalization;
using System.Text.Json.Nodes;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Deploy;

/// <summary>The objects for Kubernetes.</summary>
public sealed class KubernetesTests(ITestOutputHelper output) : IDisposable
{
    private static readonly Dictionary<string, string> Settings = DeployFile.Variables("kubernetes/settings.env");
    private static readonly JsonNode Node = DeployFile.Yaml("kubernetes/node.yaml");
    private static readonly JsonNode Container = Node["spec"]!["template"]!["spec"]!["containers"]![0]!;
    private readonly TestFolder _folder = new();

    [Fact, Requires(Need.Tools)]
    public async Task The_program_is_ready_with_the_settings_of_its_pod_and_answers_every_probe()
    {
        await Bash.RunAsync(DeployedMachine.MakeCertificate, _folder.Path);
        var settings = Settings.ToDictionary(
            one => one.Key,
            one => one.Value.Replace("/tls/", $"{_folder.Path}/", StringComparison.Ordinal)
        );
        settings["GROWR_DATA"] = Path.Combine(_folder.Path, "data");
        await DeployedNode.RunAsync(settings, ["run", "--listen", "127.0.0.1:0"], ProbeAsync);
    }

    [Fact]
    public void Ports_are_those_of_the_program()
    {
        var ports = Container["ports"]!
            .AsArray()
            .ToDictionary(port => Text(port!["name"]), port => Text(port!["containerPort"]));
        Assert.Equal(DeployFile.Port(Settings["GROWR_HTTP"]), ports["api"]);
        var listen = $"GROWR_LISTEN=0.0.0.0:{ports["peers"]}\n";
        Assert.Contains(listen, DeployFile.Text("container/Dockerfile"), StringComparison.Ordinal);
        var offered = DeployFile.Yaml("kubernetes/service.yaml")["spec"]!["ports"]!.AsArray();
        Assert.Equal(DeployFile.Port(Settings["GROWR_METRICS"]), ports["metrics"]);
        Assert.Equal(ports.Keys.Except(["metrics"]), offered.Select(port => Text(port!["targetPort"])));
    }

    [Fact, Requires(Need.Tools)]
    public async Task An_api_server_takes_them_without_a_warning()
    {
        var told = await Bash.RunAsync(
            Server,
            _folder.Path,
            ("tools", DeployFile.Tools),
            ("files", DeployFile.PathOf("kubernetes")),
            ("etcd", Port()),
            ("peer", Port()),
            ("api", Port())
        );
        output.WriteLine(told);
        Assert.Contains("patched: sh ()", told, StringComparison.Ordinal);
        Assert.Contains("applied: growr (api api api)", told, StringComparison.Ordinal);
        Assert.Contains("poddisruptionbudget.policy/growr created", told, StringComparison.Ordinal);
        Assert.Contains("3 Parallel /health/ready members members-http api", told, StringComparison.Ordinal);
        // AWS gives a service with affinity no load balancer.
        Assert.Contains("affinity: None", told, StringComparison.Ordinal);
        Assert.DoesNotContain("Warning", told, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private static async Task ProbeAsync(Uri at)
    {
        foreach (var probe in new[] { "startupProbe", "livenessProbe", "readinessProbe" })
        {
            var asked = Container[probe]!["httpGet"]!;
            Assert.Equal((at.Scheme.ToUpperInvariant(), "api"), (Text(asked["scheme"]), Text(asked["port"])));
            Assert.NotEmpty(await DeployedNode.AskAsync(new Uri(at, Text(asked["path"]))));
        }
    }

    private static string Port() => FreePort.Find().ToString(CultureInfo.InvariantCulture);

    private static string Text(JsonNode? value) => value!.GetValue<string>();

    // Everything is on loopback, and kubectl is told each time whom to ask.
    private const string Server = """
        export PATH="$tools:$PATH" HOME="$PWD" KUBECONFIG=/dev/null
        trap 'kill $(jobs -p); wait' EXIT
        etcd --data-dir etcd --unsafe-no-fsync \
          --listen-client-urls "http://127.0.0.1:$etcd" --advertise-client-urls "http://127.0.0.1:$etcd" \
          --listen-peer-urls "http://127.0.0.1:$peer" --initial-advertise-peer-urls "http://127.0.0.1:$peer" \
          --initial-cluster "default=http://127.0.0.1:$peer" >etcd.log 2>&1 &
        openssl genrsa -out accounts.key 2048 2>/dev/null
        token=$(openssl rand -hex 16)
        echo "$token,admin,admin,system:masters" >tokens.csv
        kube-apiserver --bind-address 127.0.0.1 --secure-port "$api" --etcd-servers "http://127.0.0.1:$etcd" \
          --cert-dir certificates --service-cluster-ip-range 10.0.0.0/24 --endpoint-reconciler-type none \
          --disable-admission-plugins ServiceAccount --service-account-issuer https://127.0.0.1 \
          --service-account-key-file accounts.key --service-account-signing-key-file accounts.key \
          --authorization-mode RBAC --token-auth-file tokens.csv >api.log 2>&1 &
        ask() { kubectl --server "https://127.0.0.1:$api" --token "$token" --insecure-skip-tls-verify "$@"; }
        until ask get namespace default >/dev/null 2>&1; do
          kill -0 %1 && kill -0 %2 || { tail -n 5 etcd.log api.log; exit 1; }
          sleep 0.3
        done
        # The strictest of Kubernetes' own rules for pods.
        ask label namespace default pod-security.kubernetes.io/warn=restricted >/dev/null
        node='.spec.template.spec.containers[0]'
        show() { ask get statefulset growr -o jsonpath="$1: {$node.command[0]} ({$node..httpGet.port})"; }
        ask apply -k "$files" 2>&1
        ask patch statefulset growr --patch-file "$files/maintenance.yaml" 2>&1
        show patched
        ask apply -k "$files" 2>&1
        show applied
        ask delete statefulset growr
        ask apply -k "$files-cluster" 2>&1
        ask get service growr -o jsonpath='affinity: {.spec.sessionAffinity}; '
        ask get statefulset growr -o jsonpath="{.spec.replicas} {.spec.podManagementPolicy} \
        {$node.readinessProbe.httpGet.path} {$node.ports[*].name}"
        """;
}
