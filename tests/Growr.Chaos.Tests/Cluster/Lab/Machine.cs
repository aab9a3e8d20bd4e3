using System.Net.Sockets;
using Growr.Interop.Tests.Nat;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>A network namespace with an address, and a small disk in memory.</summary>
internal sealed record Machine(string Namespace, string Address, string Disk)
{
    /// <summary>What a command line begins with to run on this machine.</summary>
    public string[] Enter => ["nsenter", $"--net={NetworkNamespace.Folder}/{Namespace}"];

    public Socket OpenSocket() => NetworkNamespace.Within(Namespace,
        () => new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true });

    /// <summary>Drops whatever arrives from some machines. The senders are not informed.</summary>
    public Task DropFromAsync(IEnumerable<Machine> others) =>
        NftAsync($"add rule ip cut in ip saddr {{ {string.Join(',', others.Select(other => other.Address))} }} drop");

    /// <summary>Drops whatever arrives from other machines or leaves for them, as if it had no power.</summary>
    public Task IsolateAsync() =>
        NftAsync("add rule ip cut in iifname eth drop; add rule ip cut out oifname eth drop");

    public Task ReconnectAsync() => NftAsync("flush table ip cut");

    /// <summary>New connections from here to an address lead to a machine. Open ones stay where they are.</summary>
    public Task RedirectAsync(string address, Machine to) => NftAsync($$"""
        add table ip name; add chain ip name out { type nat hook output priority -100; }; flush table ip name
        add rule ip name out ip daddr {{address}} dnat to {{to.Address}}
        """);

    private Task<string> NftAsync(string command) => Shell.RunAsync([.. Enter, "nft", command]);
}
