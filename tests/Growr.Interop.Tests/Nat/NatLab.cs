using System.Diagnostics;
using System.Globalization;
using System.Text;
using Growr.Hypercore.Datagrams;

namespace Growr.Interop.Tests.Nat;

/// <summary>
/// A network of its own in namespaces of this machine: a world where nodes of the DHT live, and on each of two sides one host
/// behind each kind of NAT. Nothing in it has a way out. Its addresses are of 192.88.99.0/24, which belongs to nobody (RFC 7526)
/// and which peers take for public.
/// </summary>
internal sealed class NatLab : IDisposable
{
    /// <summary>Addresses of the world: 192.88.99.1 and on.</summary>
    public const int WorldAddresses = 30;

    /// <summary>What names of namespaces begin with; the process comes next, so that what it leaves behind is removed later.</summary>
    public const string Prefix = "growr-nat-";
    private const uint WorldNetwork = 0xc058_6300;
    private const uint PrivateNetwork = 0x0a00_0000;
    private static readonly TimeSpan CommandTime = TimeSpan.FromSeconds(30);

    private readonly string _name = $"{Prefix}{Environment.ProcessId}-lab-";
    private readonly List<string> _namespaces = [];
    private readonly StringBuilder _script = new();
    private readonly Dictionary<(int Side, NatKind Kind), NatHost> _hosts = [];

    public NatLab()
    {
        RemoveLeftovers();
        World = new NatHost(Add("world"), WorldAddress(1), WorldAddress(1));
        AddWorld();
        for (var side = 1; side <= 2; side++)
            foreach (var kind in Enum.GetValues<NatKind>()) _hosts.Add((side, kind), AddHost(side, kind));
        try
        {
            Run(_script.ToString());
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Where everybody is reached.</summary>
    public NatHost World { get; }

    /// <summary>The host of a kind on the dialling (1) or the serving (2) side.</summary>
    public NatHost this[int side, NatKind kind] => _hosts[(side, kind)];

    public static UdpAddress WorldAddress(int number, ushort port = 0) => new(WorldNetwork + (uint)number, port);

    public void Dispose() => Remove(_namespaces.Where(name => File.Exists(Path.Combine(NetworkNamespace.Folder, name))));

    private void AddWorld()
    {
        Line($"ip -n {World.Namespace} link add world type bridge");
        Line($"ip -n {World.Namespace} link set world up");
        for (var number = 1; number <= WorldAddresses; number++)
            Line($"ip -n {World.Namespace} addr add {WorldAddress(number).HostText}/24 dev world");
    }

    private NatHost AddHost(int side, NatKind kind)
    {
        var number = (side * 100) + (int)kind;
        var seen = WorldAddress(number);
        var name = Add($"{kind}-{side}".ToLowerInvariant());
        if (kind is NatKind.Open or NatKind.Restricted)
        {
            Plug(name, number);
            if (kind == NatKind.Restricted) Filter(name, "");
            return new NatHost(name, seen, seen);
        }

        var router = Add($"{kind}-{side}-router".ToLowerInvariant());
        Plug(router, number);
        var network = PrivateNetwork + ((uint)number << 16);
        var (inside, host) = (new UdpAddress(network + 1, 0), new UdpAddress(network + 2, 0));
        Line($"ip link add in netns {router} type veth peer name eth netns {name}");
        Line($"ip -n {router} addr add {inside.HostText}/24 dev in");
        Line($"ip -n {router} link set in up");
        Line($"ip -n {name} addr add {host.HostText}/24 dev eth");
        Line($"ip -n {name} link set eth up");
        Line($"ip -n {name} route add default via {inside.HostText}");
        Line($"ip netns exec {router} sh -c 'echo 1 >/proc/sys/net/ipv4/ip_forward'");
        var masquerade = kind == NatKind.Random ? "masquerade fully-random" : "masquerade";
        Filter(router, $$"""
              chain leave { type nat hook postrouting priority srcnat; oifname "out" {{masquerade}}; }
              chain pass { type filter hook forward priority 0; policy drop; ct state established,related accept; iifname "in" accept; }
            """);
        return new NatHost(name, host, seen);
    }

    /// <summary>
    /// Strangers' datagrams are dropped before they are tracked. Were they let in to the router itself, it would keep their port for
    /// them, and give what its own host sends there later another one.
    /// </summary>
    private void Filter(string name, string chains)
    {
        Line($"ip netns exec {name} nft -f - <<'END'");
        Line($$"""
            table ip nat {
              chain enter { type filter hook input priority 0; policy drop; ct state established,related accept; iifname "lo" accept; }
            {{chains}}
            }
            END
            """);
    }

    private void Plug(string name, int number)
    {
        Line($"ip link add out netns {name} type veth peer name port{number} netns {World.Namespace}");
        Line($"ip -n {World.Namespace} link set port{number} master world up");
        Line($"ip -n {name} addr add {WorldAddress(number).HostText}/24 dev out");
        Line($"ip -n {name} link set out up");
    }

    private string Add(string host)
    {
        var name = _name + host;
        _namespaces.Add(name);
        Line($"ip netns add {name}");
        Line($"ip -n {name} link set lo up");
        return name;
    }

    private void Line(FormattableString line) => _script.Append(line.ToString(CultureInfo.InvariantCulture)).Append('\n');

    /// <summary>Of runs that were killed: those whose process is gone.</summary>
    private void RemoveLeftovers()
    {
        if (!Directory.Exists(NetworkNamespace.Folder)) return;
        Remove(Directory.EnumerateFiles(NetworkNamespace.Folder, $"{Prefix}*").Select(file => Path.GetFileName(file))
            .Where(name => name.StartsWith(_name, StringComparison.Ordinal) || !Directory.Exists($"/proc/{name[Prefix.Length..].Split('-')[0]}")));
    }

    private static void Remove(IEnumerable<string> names)
    {
        var lines = names.Select(name => $"ip netns del {name}\n").ToList();
        if (lines.Count > 0) Run(string.Concat(lines));
    }

    /// <summary>Runs lines of a shell that make or remove namespaces.</summary>
    public static void Run(string script)
    {
        const string needs = "The NATs of this test are network namespaces: they need Linux, root, and the programs ip (package iproute2) and nft " +
            "(package nftables), which tests/setup installs. ";
        if (!OperatingSystem.IsLinux()) throw new PlatformNotSupportedException(needs);
        using var shell = Process.Start(new ProcessStartInfo("sh", ["-ex"]) { RedirectStandardInput = true, RedirectStandardError = true })!;
        shell.StandardInput.Write($"PATH=$PATH:/usr/sbin:/sbin\n{script}");
        shell.StandardInput.Close();
        var errors = shell.StandardError.ReadToEndAsync();
        if (!shell.WaitForExit(CommandTime))
        {
            shell.Kill(entireProcessTree: true);
            throw new TimeoutException($"{needs}They were not made within {CommandTime.TotalSeconds} s.");
        }
        if (shell.ExitCode != 0) throw new InvalidOperationException($"{needs}This one says: {string.Join("; ", errors.Result.Split('\n')[^3..]).Trim()}");
    }
}
