using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;
using System.CommandLine.Parsing;
using Growr.Actors.Common;
using Growr.Host.Backup;
using Growr.Host.Books;
using Growr.Host.Commands;
using Growr.Host.Demo;
using Growr.Host.Dht;
using Growr.Host.Run;
using Growr.Hypercore.Log;
using Growr.Node.Running;
using Growr.Node.Telemetry;
using Microsoft.Extensions.Logging;
using Npgsql;

namespace Growr.Host.Cli;

/// <summary>
/// The program's commands. Exit codes: 0 done, 1 failed, 2 not understood, 130 or 143 stopped before the end. Errors
/// are one line on stderr.
/// </summary>
public static class CommandLine
{
    public static async Task<int> RunAsync(string[] args, TextWriter output, TextWriter errors)
    {
        var log = new NodeLog(errors);
        using var signal = new StopSignal();
        try
        {
            var parsed = Root(output, errors).Parse(args);
            var isRun = parsed.CommandResult.Command.Name == RunCommand.Name;
            if (isRun && parsed.Action is not HelpAction) log = LogFormat.Open(parsed, errors);
            if (parsed.Errors.Count == 0 && isRun)
            {
                var variables = Environment.GetEnvironmentVariables();
                parsed = Root(output, errors).Parse([.. args, .. OptionVariables.Read(parsed, variables, log)]);
            }
            if (parsed.Errors.Count > 0)
            {
                log.LogError("{Mistake} See {Command} --help.", Misunderstood(parsed), Path(parsed));
                return UserError.Usage;
            }
            PlatformCheck.Require(parsed, OperatingSystem.IsWindows());
            var configuration = new InvocationConfiguration
            {
                Output = output,
                Error = errors,
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            };
            // A command that takes no token is ended by the signal itself.
            return parsed.Action is AsynchronousCommandLineAction
                ? await signal.RunAsync(stop => parsed.InvokeAsync(configuration, stop))
                : await parsed.InvokeAsync(configuration);
        }
        catch (UserError error)
        {
            log.LogError("{Reason}", error.Message);
            return error.ExitCode == UserError.Stopped ? signal.ExitCode : error.ExitCode;
        }
        catch (Exception fault) when ((fault as NpgsqlException ?? (fault as StorageException)?.InnerException)
            is NpgsqlException cause && StorageFaults.Of(cause) is not null)
        {
            log.LogError("{Reason}", DatabaseAdvice.Of(cause));
            return UserError.Failure;
        }
        catch (Exception fault) when ((PlatformCheck.Explain(fault) ?? DatabaseAdvice.OfDisk(fault)) is { } reason)
        {
            log.LogError("{Reason}", reason);
            return UserError.Failure;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or CoreDamagedException)
        {
            log.LogError("{Reason}", fault.Message);
            return UserError.Failure;
        }
        catch (OutOfMemoryException)
        {
            log.LogError("This needs more than the limit of {Megabytes} MB of memory. If you trust the input, give "
                + "growr more memory.", GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 1_000_000);
            return UserError.Failure;
        }
        catch (Exception fault)     // the edge: whatever else went wrong is told in one line, too
        {
            log.LogError("{Reason} This should not happen; please report it ({Fault}).",
                fault.Message, fault.GetType().Name);
            return UserError.Failure;
        }
    }

    private static string Misunderstood(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (parsed.UnmatchedTokens.Count > 0)
            return command.Subcommands.Count > 0 && !parsed.UnmatchedTokens[0].StartsWith('-')
                ? $"Unknown command \"{parsed.UnmatchedTokens[0]}\". Commands of {Path(parsed)}: {Names(command)}."
                : $"Unknown option or argument \"{parsed.UnmatchedTokens[0]}\".";
        return command.Subcommands.Count > 0 && command.Action is null
            ? $"A command is missing. Commands: {Names(command)}."
            : parsed.Errors[0].Message;
    }

    private static string Names(Command command) => string.Join(", ", command.Subcommands.Select(known => known.Name));

    /// <summary>The command as it is typed, such as <c>growr book read</c>.</summary>
    private static string Path(ParseResult parsed)
    {
        var names = new List<string>();
        for (SymbolResult? at = parsed.CommandResult; at is CommandResult { Command: var command }; at = at.Parent)
            names.Insert(0, command is RootCommand ? "growr" : command.Name);
        return string.Join(' ', names);
    }

    internal static RootCommand Root(TextWriter output, TextWriter errors) =>
        new("Growr runs a decentralized marketplace for small loans, with signed books that anyone can verify.")
        {
            DemoCommand.Build(output, errors),
            RunCommand.Build(output, errors),
            BookCommand.Build(output, errors),
            NetworkCommand.Build(output, errors),
            DhtCommand.Build(output, errors),
            DocumentCommand.Build(output, errors),
            OperatorCommand.Build(output, errors),
            BackupCommand.Build(output, errors),
            RestoreCommand.Build(output, errors),
            ClusterCommand.Build(output, errors),
            DatabaseCommand.Build(output, errors),
            UssdCommand.Build(output),
            SmsCommand.Build(output),
        };
}
