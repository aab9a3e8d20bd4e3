using System.Diagnostics;

namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// Machines on a bridge that has no way out. The shell that made them removes them, with every process on them, when
/// its input ends: also when the test is killed.
/// </summary>
internal sealed class MachineRoom : IAsyncDisposable
{
    private readonly Process _shell;

    public MachineRoom(int machines, int databaseMachines = 0)
    {
        var name = Path.GetFileName(Folder);
        Hub = new Machine($"{name}-0", "10.77.0.10", $"{Folder}/0");
        Machine[] all = [.. Enumerable.Range(1, machines + databaseMachines)
            .Select(number => new Machine($"{name}-{number}", $"10.77.0.1{number}", $"{Folder}/{number}"))];
        Machines = all[..machines];
        DatabaseMachines = all[machines..];
        _shell = Shell.Start("sh", "-c", Script, "sh", name, Folder, $"{all.Length}");
    }

    public string Folder { get; } = Directory.CreateTempSubdirectory("growr-chaos-").FullName;

    /// <summary>Where the clients and the followers are.</summary>
    public Machine Hub { get; }

    public IReadOnlyList<Machine> Machines { get; }

    /// <summary>Further machines, which have no members.</summary>
    public IReadOnlyList<Machine> DatabaseMachines { get; }

    public async Task ReadyAsync()
    {
        if (await _shell.StandardOutput.ReadLineAsync() is null)
            throw new InvalidOperationException(
                "This test needs Linux, root, and the packages iproute2 and nftables, which tests/setup installs: "
                    + await _shell.StandardError.ReadToEndAsync());
    }

    public Task ReconnectAsync() =>
        Task.WhenAll(Machines.Concat(DatabaseMachines).Append(Hub).Select(machine => machine.ReconnectAsync()));

    public async ValueTask DisposeAsync()
    {
        _shell.StandardInput.Close();
        await _shell.WaitForExitAsync();
        _shell.Dispose();
    }

    private const string Script = """
        name=$1 folder=$2 all=$(seq 0 "$3")
        remove() {
          set +e
          for n in $all; do
            ip netns pids "$name-$n" | xargs -r kill -KILL
            ip netns del "$name-$n"
            umount -l "$folder/$n"
          done
          rm -rf "$folder"
        }
        trap '' INT TERM HUP PIPE
        trap remove EXIT
        set -e
        chmod o+x "$folder"
        for n in $all; do
          ip netns add "$name-$n"
          if [ "$n" = 0 ]; then
            ip -n "$name-0" link add eth address 02:00:00:00:00:10 type bridge
          else
            ip link add eth netns "$name-$n" type veth peer name "port$n" netns "$name-0"
            ip -n "$name-0" link set "port$n" master eth up
          fi
          ip -n "$name-$n" addr add "10.77.0.1$n/24" dev eth
          ip -n "$name-$n" link set eth up
          ip -n "$name-$n" link set lo up
          ip netns exec "$name-$n" nft 'add table ip cut; add chain ip cut in { type filter hook input priority 0; }
            add chain ip cut out { type filter hook output priority 0; }'
          mkdir "$folder/$n"
          mount -t tmpfs -o size=4g growr-chaos "$folder/$n"
        done
        echo ready
        read -r _
        """;
}
