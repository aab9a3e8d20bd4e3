using System.CommandLine;
using System.Diagnostics;
using System.Net;
using Growr.Actors.Common;
using Growr.Actors.Swarm;
using Growr.Actors.Tenancy;
using Growr.Host.Cli;
using Growr.Host.Demo.Network;
using Growr.Host.Run;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Portals;

namespace Growr.Host.Demo;

/// <summary><c>growr demo</c>: a whole lending story on an embedded node.</summary>
public static class DemoCommand
{
    // The calendar must stop before the projects end.
    private const int WeeksMax = 180;
    private const string LegalName = "Ahero Growers Cooperative Society Ltd";

    private static readonly TimeSpan TimeOfWeek = TimeSpan.FromSeconds(5);
    internal static readonly DateTimeOffset FirstMorning = new(2026, 1, 12, 9, 0, 0, TimeSpan.Zero);

    public static Command Build(TextWriter output, TextWriter errors)
    {
        var data = new Option<string?>("--data") { Description = "Folder to keep the node's data in. By default the "
            + "data is removed at the end.", HelpName = "DIR" };
        var json = new Option<bool>("--json") { Description = "Print one JSON object at the end, for programs." };
        var serve = new Option<bool>("--serve")
        {
            Description = "Play a whole year with three lenders, and run until Ctrl-C, with the portals and the "
                + $"public books. A week with two new loans passes every {TimeOfWeek.TotalSeconds:0} s (at most "
                + $"{WeeksMax}) until somebody signs in or sends a form.",
        };
        var http = new Option<string?>("--http")
        {
            Description = "With --serve: address of the portals, on loopback. By default a free port.",
            HelpName = "HOST:PORT",
        };
        var network = new Option<bool>("--network")
        {
            Description = "Show four nodes instead: a fund invests in one lender, and a mirror catches another. With "
                + "--serve they run until Ctrl-C. It combines only with --serve and --json.",
        };
        var command = new Command("demo", "Show the loans of an invented cooperative, from the first application to "
            + "the last repayment.") { data, json, serve, http, network };
        var (swarm, database) = (new SwarmOptions(), new DatabaseOption());
        database.AddTo(command);
        swarm.AddTo(command);
        command.SetAction(async (arguments, stop) =>
        {
            var print = new Output(output, errors, arguments.GetValue(json));
            if (arguments.GetValue(network))
            {
                RequireNone(arguments, command.Options.Except([json, serve, network]));
                return await InFolderAsync(null, arguments.GetValue(serve), print,
                    folder => NetworkDemo.TellAsync(folder, arguments.GetValue(serve), print, stop));
            }
            var discovery = await swarm.ReadAsync(arguments, print.Progress, stop);
            var (isServed, at) = (arguments.GetValue(serve), arguments.GetValue(http));
            if (!isServed && (discovery is not null ? "--swarm" : at is not null ? "--http" : null) is { } needless)
                throw new UserError($"{needless} works only with --serve. Add --serve, or leave out {needless}.",
                    UserError.Usage);
            var pages = isServed ? Arguments.Listen(at ?? "127.0.0.1:0") : null;
            if (pages is not null && !IPAddress.IsLoopback(pages.Address))
                throw new UserError("Anybody can sign in to the demo, so it listens on loopback only. Give an address "
                    + "such as 127.0.0.1:8080.", UserError.Usage);
            return await RunAsync(arguments.GetValue(data), database.Read(arguments), discovery, pages, print, stop);
        });
        return command;
    }

    private static async Task<int> RunAsync(string? folder, string? database, DiscoverySettings? discovery,
        IPEndPoint? pages, Output print, CancellationToken stop)
    {
        if (folder is not null) RequireNobodyElse(folder);
        print.Progress("This demo shows the loans of an invented cooperative, from the first application to the last "
            + $"repayment. It takes about {(pages is null ? "ten" : "twenty")} seconds.");
        return await InFolderAsync(folder, isServed: pages is not null, print, data => TellAsync(
            new() { DataFolder = data, Discovery = discovery, Database = database, Http = pages, SendsAgain = true },
            folder is not null, print, stop));
    }

    private static void RequireNone(ParseResult arguments, IEnumerable<Option> options)
    {
        if (options.FirstOrDefault(option => arguments.GetResult(option) is { Implicit: false }) is { } given)
            throw new UserError($"{given.Name} does not work with --network. Leave one of them out.", UserError.Usage);
    }

    /// <summary>Without a folder, the story gets one that is removed at its end.</summary>
    private static async Task<int> InFolderAsync(string? folder, bool isServed, Output print, Func<string, Task> tell)
    {
        var scratch = folder is null ? Directory.CreateTempSubdirectory("growr-demo-") : null;
        try
        {
            await tell(folder ?? scratch!.FullName);
            return 0;
        }
        catch (OperationCanceledException) when (isServed)
        {
            print.Progress("Stopped before the end of the demo.");
            return 0;
        }
        finally
        {
            scratch?.Delete(recursive: true);
        }
    }

    /// <exception cref="UserError">A node or an organization that no demo made has its data there.</exception>
    private static void RequireNobodyElse(string folder)
    {
        var invented = NeighbourPlan.All.Select(plan => plan.LegalName).Append(LegalName);
        var organizations = new OrganizationFile(folder).Read();
        var owner = organizations.Count == 0 && Directory.Exists(Path.Combine(folder, NodeFolder.CoresName))
            ? "a node"
            : organizations.FirstOrDefault(one => !invented.Contains(one.LegalName))?.Name;
        if (owner is not null)
            throw new UserError($"{folder} contains the data of {owner}. The demo invents a cooperative, so choose "
                + "another folder for it.", UserError.Usage);
    }

    private static async Task TellAsync(
        NodeSettings settings, bool isKept, Output print, CancellationToken stop)
    {
        var elapsed = Stopwatch.StartNew();
        var clock = new DemoClock(FirstMorning);
        print.Progress("Starting a node ...");
        await using var node = await GrowrNode.StartAsync(
            settings with { Clock = clock, HasSessions = true, AsksLoopback = true }, Composition.Features);
        var tenant = new TenantId(Ids.NewOrdered());
        await node.AddOrganizationAsync(Cooperative(tenant, node.Organizations.Count));
        using var cast = new Cast(node.Verifiers.SignerOf(tenant), clock.GetUtcNow());
        await using var api = settings.Http is { } at ? await ApiServer.StartAsync(node, at) : null;
        var stage = await Stage.OpenAsync(node, clock, tenant);
        stage.Stop = stop;
        var story = new Story(stage, cast, print);
        await story.TellAsync();
        using var guests = new Guests(stage, cast, story);
        if (api is not null)
        {
            print.Progress($"{stage.Today:yyyy-MM-dd}  That borrower catches up. For the rest of the year, two more "
                + "members borrow each week, and two other lenders join the node ...");
            api.Gate.Get<PortalFront>().Demo = await guests.MakeAsync();
        }

        var report = DemoReport.Read(node, stage.Books, story, elapsed.ElapsedMilliseconds) with
        {
            Pages = api?.Pages,
            Api = api is null ? null : await DemoApi.OpenAsync(guests.Sole, api.Endpoint, guests.StopCalendarAsync),
        };
        if (print.IsJson) print.Json(report);
        else report.Print(print, story.DeclineReasons, isKept ? settings.DataFolder : null, api is not null);
        if (api is not null) await ServeAsync(stage, guests, print, stop);
    }

    private static async Task ServeAsync(Stage stage, Guests guests, Output print, CancellationToken stop)
    {
        print.Progress($"Serving the public books on {stage.Node.Endpoint} until Ctrl-C.");
        stage.Stop = CancellationToken.None;        // a week that has begun is finished
        var announcing = AnnouncementReport.TellAsync(stage.Node, print, stop);
        using var tick = new PeriodicTimer(TimeOfWeek);
        try
        {
            for (var weeks = 0; weeks < WeeksMax && await tick.WaitForNextTickAsync(stop); weeks++)
            {
                if (!await guests.GoOnAsync())
                {
                    print.Progress(
                        $"{stage.Today:yyyy-MM-dd}  A visitor has come, so the calendar stays at this day.");
                    break;
                }
                print.Progress($"{stage.Today:yyyy-MM-dd}  Instalments are collected, and two more members borrow.");
            }
            await Task.Delay(Timeout.InfiniteTimeSpan, stop);
        }
        catch (OperationCanceledException)
        {
            print.Progress("Stopping.");
        }
        await announcing;
    }

    internal static Organization Cooperative(TenantId tenant, int others) => new()
    {
        Id = tenant,
        Name = others == 0 ? "Ahero Growers" : $"Ahero Growers {others + 1}",
        LegalName = LegalName,
        Kind = OrganizationKind.Cooperative,
        Country = "KE",
        TimeZone = "Africa/Nairobi",
        Locale = "en",
        Currency = Shillings.Currency,
    };
}
