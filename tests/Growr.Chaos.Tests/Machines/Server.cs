using System.Diagnostics;
using System.Text.Json;
using Growr.Chaos.Tests.Cluster;
using Growr.Interop.Tests.Support;

namespace Growr.Chaos.Tests.Machines;

/// <summary>A machine of the example with its power switch. The script "boot" runs its services.</summary>
internal sealed class Server(string name, Machine machine, LogFile log)
{
    private static readonly string PatroniFolder =
        Environment.GetEnvironmentVariable("GROWR_CHAOS_PATRONI") ?? "/usr/bin";

    private Process? _process;

    public string Name => name;

    public Machine Machine => machine;

    public bool IsOn => _process is not null;

    /// <summary>What its member has reported for the first operator, if anything.</summary>
    public string? SetupCode { get; private set; }

    /// <param name="script">What an operator does on it before the services start.</param>
    public async Task SwitchOnAsync(string script = "")
    {
        log.Write("-- power on");
        await machine.ReconnectAsync();
        _process = Shell.Start([
            .. machine.Enter, "unshare", "--mount", "--ipc", "--pid", "--mount-proc", "--kill-child",
            $"{Repository.Root}/tests/Growr.Chaos.Tests/Machines/boot", machine.Disk,
            Path.GetDirectoryName(Shell.Growr)!, PatroniFolder, script]);
        _process.OutputDataReceived += (_, line) => Hear(line.Data);
        _process.ErrorDataReceived += (_, line) => log.Write(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>Drops all its packets, and then kills all its processes, so that no connection is closed.</summary>
    public async Task SwitchOffAsync()
    {
        using var process = _process;
        if (process is null)
            return;
        log.Write("-- power off");
        await machine.IsolateAsync();
        _process = null;
        process.Kill();
        await process.WaitForExitAsync();
    }

    /// <summary>Runs a script on it as root.</summary>
    public Task<string> RunAsync(string script) => Shell.RunAsync(
        "nsenter", $"--target={_process!.Id}", "--net", "--mount", $"--pid=/proc/{_process.Id}/ns/pid_for_children",
        "env", "-i", "PATH=/usr/sbin:/usr/bin", "sh", "-ec", script);

    /// <summary>Runs statements on its PostgreSQL, each in a transaction of its own, and returns their rows.</summary>
    public async Task<string> SqlAsync(params string[] statements) => (await RunAsync(
        "setpriv --reuid postgres --regid postgres --init-groups /etc/patroni/bin/psql -XAtq -v ON_ERROR_STOP=1 "
        + string.Join(' ', statements.Select(statement => $"-c \"{statement}\"")))).Trim();

    private void Hear(string? line)
    {
        log.Write(line);
        if (line?.Split(": ", 2) is ["growr", ['{', ..] greeting])
            SetupCode ??= JsonElement.Parse(greeting).Find("setupCode");
    }
}
