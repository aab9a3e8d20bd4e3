using System.CommandLine;
using Growr.Actors.Tenancy;
using Growr.Host.Run;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Cli;

/// <summary>
/// Explains what the system lacks, and names the systems on which Growr runs. Native libraries are not loaded in
/// advance: that would slow every start, and refuse commands that do not use the missing library.
/// </summary>
internal static class PlatformCheck
{
    private const string Systems = "Growr is tested on 64-bit Linux with glibc 2.34 or later, and is untested on "
        + "macOS. On Windows, use WSL 2.";

    private const string NoTimeZones = "This system has no time zones. Install its package tzdata. " + Systems;

    private static bool HasTimeZones => HasTimeZone("Africa/Nairobi");

    /// <summary>Stops a command that would fail only after it has written data.</summary>
    /// <exception cref="UserError">The command cannot work on this system.</exception>
    public static void Require(ParseResult parsed, bool isWindows)
    {
        var command = parsed.CommandResult.Command;
        // Options such as --help replace the command's action, and work everywhere.
        if (parsed.Action != command.Action) return;
        // On Windows, .NET has no IANA time zones without ICU, and the key ring cannot be replaced while it is open.
        if (isWindows && command.Name is RunCommand.Name or "demo")
            throw new UserError($"A node cannot run directly on Windows. {Systems}");
        if (command.Name == "demo" && !HasTimeZones) throw new UserError(NoTimeZones);
    }

    /// <summary>A mirror and an organization in UTC work without time zones, so their node only warns.</summary>
    /// <exception cref="UserError">The system has no time zones, and an organization needs one.</exception>
    public static void RequireTimeZones(IEnumerable<Organization> organizations, ILogger log)
    {
        if (HasTimeZones) return;
        if (organizations.Any(organization => !HasTimeZone(organization.TimeZone))) throw new UserError(NoTimeZones);
        log.LogWarning("{Advice}", NoTimeZones);
    }

    /// <summary>Returns the message for a fault, or null if no missing part of the system has caused it.</summary>
    public static string? Explain(Exception? fault) => fault switch
    {
        null => null,
        TimeZoneNotFoundException =>
            HasTimeZones ? $"{fault.Message} Update the system's package tzdata." : NoTimeZones,
        // RocksDB has a loader of its own, which does not throw DllNotFoundException.
        TypeInitializationException { TypeName: "RocksDbSharp.Native" } => CannotLoad("The native library rocksdb"),
        // Only the message names the library, in quotes. It goes on with many lines about the paths that were tried.
        DllNotFoundException =>
            CannotLoad(fault.Message.Split('\'') is [_, var name, ..] ? $"The native library {name}" : "A library"),
        _ => Explain(fault.InnerException),
    };

    private static string CannotLoad(string library) => $"{library} is missing or does not fit this system. {Systems}";

    private static bool HasTimeZone(string name) => TimeZoneInfo.TryFindSystemTimeZoneById(name, out _);
}
