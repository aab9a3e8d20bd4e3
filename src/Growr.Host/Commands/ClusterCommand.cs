using System.CommandLine;
using System.Data.Common;
using Growr.Actors.Common;
using Growr.Host.Cli;
using Growr.Host.Run;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Npgsql;

namespace Growr.Host.Commands;

/// <summary><c>growr cluster</c>: works from any machine that reaches the members' database, whoever is running.</summary>
internal static class ClusterCommand
{
    public static Command Build(TextWriter output, TextWriter errors) =>
        new("cluster", "Look after a node that is several processes.")
        {
            Status(output, errors),
            Leave(output, errors),
            Certificates(output, errors),
        };

    private static Command Status(TextWriter output, TextWriter errors)
    {
        var (database, json) = (Database(), Json());
        var command = new Command("status", "Print the members, who is running, and who cannot reach whom.") { json };
        database.AddTo(command);
        command.SetAction(
            (arguments, stop) =>
                OnDatabaseAsync(
                    database.Read(arguments),
                    connection =>
                    {
                        ClusterStatus.Read(connection).Print(new Output(output, errors, arguments.GetValue(json)));
                        return Task.CompletedTask;
                    },
                    stop
                )
        );
        return command;
    }

    private static Command Leave(TextWriter output, TextWriter errors)
    {
        var name = new Argument<string>("NAME") { Description = "A member, as growr cluster status prints it." };
        var (database, json) = (Database(), Json());
        var command = new Command(
            "leave",
            "Move a member's organizations to the others, stop it, and remove it from the cluster."
        )
        {
            name, json,
        };
        database.AddTo(command);
        command.SetAction(
            (arguments, stop) =>
                OnDatabaseAsync(
                    database.Read(arguments),
                    connection =>
                        LeaveAsync(
                            connection,
                            arguments.GetValue(name)!,
                            new Output(output, errors, arguments.GetValue(json)),
                            stop
                        ),
                    stop
                )
        );
        return command;
    }

    private static async Task LeaveAsync(DbConnection connection, string name, Output print, CancellationToken stop)
    {
        var members = MemberRows.Read(connection);
        if (members.Find(member => member.Name == name) is not { } leaving)
            throw new UserError(
                $"There is no member \"{Printable.Text(name)}\". Name one of: "
                    + $"{string.Join(", ", members.Select(member => member.Name))}."
            );
        if (leaving.IsRunning)
        {
            MemberRows.AskToLeave(connection, name);
            print.Progress($"{name} hands its organizations over.");
        }
        using var late = new CancellationTokenSource(LeavingTime);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, late.Token);
        try
        {
            while (MemberRows.Read(connection).Find(member => member.Name == name) is { IsRunning: true })
                await Task.Delay(BetweenLooks, either.Token);
        }
        catch (OperationCanceledException) when (!stop.IsCancellationRequested)
        {
            throw new UserError($"{name} has been asked to leave and is still running. Look at what it prints.");
        }
        MemberRows.Remove(connection, name);
        if (print.IsJson)
            print.Json(new { left = name });
        print.Say($"{name} has left the cluster.");
    }

    private static Command Certificates(TextWriter output, TextWriter errors)
    {
        var names = new Argument<string[]>("NAME")
        {
            Description = "Names of members.",
            Arity = ArgumentArity.OneOrMore,
        };
        var to = new Option<string>("--out")
        {
            Description = "Folder for the files. With those of an earlier call in it, the same authority signs.",
            HelpName = "DIR",
            Required = true,
        };
        var json = Json();
        var command = new Command(
            "certificates",
            "Make an authority and a certificate for each member, for TLS between members."
        )
        {
            names, to, json,
        };
        command.SetAction(arguments =>
        {
            var print = new Output(output, errors, arguments.GetValue(json));
            var made = MemberCertificates.Make(arguments.GetValue(to)!, arguments.GetValue(names)!, TimeProvider.System);
            if (print.IsJson)
                print.Json(made);
            print.Say($"Give each member its certificate and key, and all of them {made.Authority}.");
            print.Say($"Keep {made.AuthorityKey} elsewhere: whoever has it can make members.");
            return 0;
        });
        return command;
    }

    private static async Task<int> OnDatabaseAsync(
        string? database,
        Func<DbConnection, Task> work,
        CancellationToken stop
    )
    {
        if (database is null)
            throw new UserError(
                $"Name the database of the cluster with --database or {DatabaseOption.Variable}, such as --database "
                    + "\"Host=127.0.0.1;Database=growr;Username=growr\".",
                UserError.Usage
            );
        try
        {
            await using var connection = await new PostgresDatabase(database, DatabaseOptions.Unpooled).OpenAsync(stop);
            if (!MemberRows.HasTable(connection))
                throw new UserError(
                    "No cluster has used this database. Start its first member with growr run --cluster HOST:PORT."
                );
            await work(connection);
            return 0;
        }
        catch (NpgsqlException fault)
        {
            throw DatabaseClaim.Unusable(fault);
        }
    }

    private static DatabaseOption Database() => new("The PostgreSQL of the cluster");

    private static Option<bool> Json() => new("--json") { Description = "Print one JSON object, for programs." };

    private static readonly TimeSpan LeavingTime = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan BetweenLooks = TimeSpan.FromMilliseconds(200);
}
