using System.CommandLine;
using Growr.Actors.Feeds;
using Growr.Actors.Marketplace;
using Growr.Features.Accounts.Social;
using Growr.Features.Backups;
using Growr.Features.Network;
using Growr.Host.Backup.Scheduled;
using Growr.Host.Cli;
using Growr.Node.Clustering;
using Growr.Node.Databases;
using Growr.Node.Running;
using Growr.Node.Telemetry;
using Growr.Web.Http;
using Growr.Web.Http.Forwarding;
using Growr.Web.Ussd;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Run;

/// <summary><c>growr run</c>: a node that serves the public books of the organizations in its data folder, and the full ones where it is told to.</summary>
public static class RunCommand
{
    public const string Name = "run";

    /// <summary>Opening this many takes about a second.</summary>
    internal const int OpenedAtStartMax = 50;

    public static Command Build(TextWriter output, TextWriter errors)
    {
        var data = DataOption.Of("Folder with the node's journal, books and keys.");
        var listen = new Option<string>("--listen")
        {
            Description = "Address where peers copy books; port 0 takes a free port.",
            HelpName = "HOST:PORT",
            DefaultValueFactory = _ => "127.0.0.1:49737"
        };
        var publicUrl = new Option<string?>("--public-url")
        {
            Description = "Address where others reach the API. It is written into credentials and status lists, so it "
                + "must stay the same.",
            HelpName = "URL",
            DefaultValueFactory = _ => NodeSettings.PublicUrlDefault,
            CustomParser = Arguments.PublicUrl,
        };
        var rate = new Option<ulong?>("--verify-rate")
        {
            Description = "Stored blocks a second that each book checks again in the background; 0 for none. By "
                + $"default {FeedPatrol.Default.BlocksPerSecondMax}. Each second, the node reads at most 1 MiB from a "
                + "book, and checks at most 100 books.",
            HelpName = "N",
            CustomParser = Arguments.Count,
        };
        var (http, swarm, delivery, database) = (new HttpOptions(), new SwarmOptions(), new DeliveryOptions(), new DatabaseOption());
        var (cluster, membersTls, keysDatabase) = (new ClusterOptions(), new MemberTlsOptions(), new KeysDatabaseOption());
        var social = new Option<string?>("--social")
        {
            Description = "With --http: a file of OpenID Connect providers "
                + "for single sign-on.",
            HelpName = "FILE"
        };
        var shareFull = new Option<bool>("--share-full-books")
        {
            Description = "Also offer the full books to peers, "
                + "encrypted. growr book key prints what is needed to read one.",
        };
        var (metrics, ussd, network) = (new MetricsOptions(), new UssdOptions(), new NetworkOptions());
        var loopback = new Option<bool>("--ask-loopback")
        {
            Description = "For tests: wallets, issuers, verifiers "
                + "and providers of mobile money, and other nodes, may be on this machine, without TLS.",
        };
        var json = new Option<bool>("--json")
        {
            Description = "Print one JSON object when the node is ready, for programs.",
        };
        var command = new Command(Name, "Run a node until stopped.") { data, listen, publicUrl, social, rate, loopback, json };
        metrics.AddTo(command);
        LogFormat.AddTo(command);
        ExplorerOption.AddTo(command);
        TodayOption.AddTo(command);
        SleepOption.AddTo(command);
        http.AddTo(command);
        database.AddTo(command);
        delivery.AddTo(command);
        ussd.AddTo(command);
        var (rates, bitcoin, rootstock) = (new RateOptions(), new BitcoinOptions(), new RootstockOptions());
        bitcoin.AddTo(command);
        rootstock.AddTo(command);
        rates.AddTo(command);
        swarm.AddTo(command);
        network.AddTo(command);
        var nostr = new NostrOptions();
        nostr.AddTo(command);
        var backups = new BackupOptions();
        backups.AddTo(command);
        cluster.AddTo(command);
        membersTls.AddTo(command);
        keysDatabase.AddTo(command);
        command.Options.Add(shareFull);
        command.SetAction(StopSignal.Ends(async (arguments, stop) =>
        {
            var log = LogFormat.Open(arguments, errors);
            var print = new Output(output, errors, arguments.GetValue(json)) { Log = log.IsJson ? log : null };
            var (at, offered) = http.Read(arguments);
            if (DrillMark.IsIn(arguments.GetValue(data)!))
            {
                print.Warn("This folder is a drill, so it sends nothing. It ignores the options for databases, peers, "
                    + "messages, payments, backups and metrics.");
                // Only what is named here reaches a drill, so that no future option can give it a voice.
                var drill = new NodeSettings
                {
                    DataFolder = arguments.GetValue(data)!,
                    PublicUrl = arguments.GetValue(publicUrl)!,
                    Http = at,
                    Clock = TodayOption.Read(arguments),
                    Log = log,
                };
                return await RunAsync(drill.With(offered).With(UssdSettings.None), metricsAt: null, print, stop);
            }
            var member = cluster.Read(arguments, database.Read(arguments), at);
            var isPublic = NodeReach.IsPublic(arguments.GetValue(publicUrl)!, at, offered);
            var posts = delivery.Read(arguments);
            foreach (var warning in SmsOptions.Warnings(posts.Sms, arguments.GetValue(publicUrl)!))
                log.LogWarning("{Advice}", warning);
            MachineCheck.WarnOfCertificate(offered, TimeProvider.System.GetUtcNow(), log);
            member = member is null ? null : member with
            {
                Common = [(publicUrl.Name, arguments.GetValue(publicUrl)!), ("--sms", $"{posts.Sms?.Url}")],
            };
            return await RunAsync(
                network.Apply(arguments, new NodeSettings
                {
                    DataFolder = arguments.GetValue(data)!,
                    Listen = Arguments.Listen(arguments.GetValue(listen)!),
                    Patrol = Pace(arguments.GetValue(rate)),
                    OpenedAtStartMax = OpenedAtStartMax,
                    SleepAfter = SleepOption.Read(arguments),
                    SharesFullBooks = arguments.GetValue(shareFull),
                    Discovery = await swarm.ReadAsync(arguments, print.Progress, stop),
                    KeysDatabase = keysDatabase.Read(arguments),
                    Database = database.Read(arguments),
                    Member = member,
                    MemberTls = member is null ? null : membersTls.Read(arguments, member),
                    PublicUrl = arguments.GetValue(publicUrl)!,
                    AsksLoopback = arguments.GetValue(loopback),
                    Http = at,
                    Clock = TodayOption.Read(arguments),
                    Log = log,
                }
                .With(offered)
                .With(backups.Read(arguments, arguments.GetValue(data)!, isPublic))
                .With(ExplorerOption.Read(arguments))
                .With(bitcoin.Read(arguments)).With(bitcoin.ReadLightning(arguments))
                .With(rootstock.Read(arguments))
                .With(rates.Read(arguments).Knowing(rootstock.Read(arguments).Tokens.Select(token => token.Name)))
                .With(new SocialSettings(arguments.GetValue(social) is { } file ? SocialProvider.Read(file) : []))
                .With(nostr.Read(arguments, arguments.GetValue(publicUrl)!))
                .With(posts with { DialCode = ussd.DialCodeIn(arguments) })
                .With(ussd.Read(arguments, at is not null))),
                metrics.Read(arguments),
                print, stop);
        }));
        return command;
    }

    private static FeedPatrol Pace(ulong? blocksPerSecond) => blocksPerSecond is { } blocks
        ? FeedPatrol.Default with { BlocksPerSecondMax = (int)Math.Min(blocks, int.MaxValue) }
        : FeedPatrol.Default;

    private static async Task<int> RunAsync(NodeSettings settings, MetricsSettings? metricsAt, Output print, CancellationToken stop)
    {
        var preloading = Preload.RunAsync(settings);
        // Bad files are refused before anything is written.
        if (settings.MemberTls is { } files) _ = new MemberTls(files, settings.Clock, settings.Log);
        MachineCheck.RequireOwnFiles(settings.DataFolder);
        if (settings.Member is { } member)
        {
            ServerMark.Recall(settings.DataFolder, settings.Database);
            await new StartCheck(settings.Database!, TimeProvider.System, print.Progress).RequireAsync(member, stop);
            await MachineCheck.RequireFreeAsync(member.Address, stop);
        }
        using var traces = settings.IsDrill ? null : TraceExport.Start(settings.Member?.Name, settings.Log);
        await using var metrics = metricsAt is null ? null : await MetricsServer.StartAsync(metricsAt);     // before what is measured
        await using var node = await GrowrNode.StartAsync(settings, Composition.Features);
        PlatformCheck.RequireTimeZones(node.Organizations, settings.Log);
        await using var days = DayJob.StartAll(node);
        await using var api = settings.Http is { } at ? await ApiServer.StartAsync(node, at, await MemberHttp.OfAsync(node)) : null;
        // A mirror needs no HTTP, but it needs the services that visit other nodes and make backups.
        if (settings.Find<NetworkSettings>() is not null || settings.Find<BackupSettings>()?.Place is not null)
            await node.ServeAsync();
        if (api?.MemberAddress is { } door) node.Homes!.TakeRequestsAt(door);
        metrics?.Node.Watch(node, settings.Find<HttpSettings>()?.Tls);
        await using var opening = await node.Opening.WarmUpAsync();
        await using var memory = SpareMemoryJob.Start(node);
        Introduce(node, api, metrics, print);
        await preloading;
        await AnnouncementReport.TellAsync(node, print, stop);
        var stopped = new TaskCompletionSource();
        await using (stop.Register(stopped.SetResult)) await Task.WhenAny(stopped.Task, node.DatabaseLost, node.MembershipEnded);
        if (node.DatabaseLost.IsFaulted) await node.DatabaseLost;
        else if (node.MembershipEnded.IsCompleted) await node.MembershipEnded;
        else if (!stop.IsCancellationRequested) throw new UserError("Another process of this node has taken the database, so this one stops. Run one of them only.");
        print.Progress("Stopping.");
        return 0;
    }

    private static void Introduce(GrowrNode node, ApiServer? api, MetricsServer? metrics, Output print)
    {
        // Another member may have made an organization a moment ago.
        var opened = node.Organizations.Where(one => node.Has(one.Id)).ToList();
        var shared = opened.SelectMany(organization => node.BooksOf(organization.Id).Handles
            .Where(handle => handle.IsShared)
            .Select(handle => new
            {
                organization = organization.Name,
                name = handle.Kind.Name,
                @public = handle.Kind.IsPublic,
                key = handle.Key.ToId(),
                keyHex = handle.Key.ToHex(),
                length = handle.Core.Head.LengthBlocks,
            })).ToLookup(book => book.@public);
        var (books, full) = (shared[true].ToList(), shared[false].ToList());
        var outOfService = opened.SelectMany(organization => node.BooksOf(organization.Id).OutOfService
            .Select(book => new
            {
                organization = organization.Label,
                name = book.Kind.Name,
                @public = book.Kind.IsPublic,
                key = book.Key.ToId(),
                keyHex = book.Key.ToHex(),
                message = book.Message,
            })).ToList();
        var network = new OwnNetwork(node);
        if (print.IsJson) print.Json(new
        {
            tcp = node.PeerAddress,
            http = api?.Endpoint,
            metrics = metrics?.Endpoint,
            setupCode = api?.SetupCode,
            books,
            fullBooks = full.Count == 0 ? null : full,
            outOfService = outOfService.Count == 0 ? null : outOfService,
            swarm = SwarmView.Of(node),
            nodeDid = network.IsOn ? network.Did : null,
        });
        foreach (var book in outOfService) print.Warn($"The {(book.@public ? "public" : "full")} book {book.name} of {book.organization} is out of service. {book.message}");
        if (node.Settings.Find<BackupSettings>() is { Place: null } && !node.Settings.IsDrill)
            print.Warn("No backups are set up, so a broken disk loses everything. Name a place with --backup-to.");
        if (node.IsRestored && network is { IsOn: true, Settings.Witnesses.Count: > 0 })
            print.Progress("This node was restored. Nothing new is added to its public books until its witnesses have "
                + "shown what they hold.");
        else if (node.IsRestored && !node.Settings.IsDrill)
            print.Progress("This node was restored. For an hour nothing new is added to its public books, so that "
                + "peers can show newer entries that the backup lacks.");
        print.Say($"Node {(node.PeerAddress is { } peers ? $"on {peers}" : "without peers")}, data in {node.Settings.DataFolder}, until Ctrl-C.");
        if (network.IsOn) print.Say($"In the network {network.Settings.Name} as {network.Did}.");
        if (api is not null) print.Say($"API at {api.Endpoint}.{(api.SetupCode is { } code ? $" Setup code for the first operator: {code}" : "")}");
        // The public URL of a drill leads to the real node.
        var publicUrl = node.Settings.IsDrill ? NodeSettings.PublicUrlDefault : node.Settings.PublicUrl;
        print.Say(PagesHint.Of(api?.Pages, publicUrl, needsSetup: api?.SetupCode is not null));
        foreach (var gateway in node.Settings.Find<UssdSettings>()!.Doors.Select(door => door.Gateway).Distinct())
            print.Say($"USSD at {api!.Pages}ussd/{gateway}/SECRET.");
        if (metrics is not null) print.Say($"Metrics at {metrics.Endpoint}.");
        if (opened.Count == 0) print.Say("There are no books yet. The first organization starts them.");
        else if (books.Count == 0) print.Say("There are no public books.");
        else print.Table("Public books", ["organization", "book", ">blocks", "key"], books.Select(book => (string[])
            [Printable.Text(book.organization), book.name, book.length.ToString(System.Globalization.CultureInfo.InvariantCulture), book.key]));
        if (full.Count > 0) print.Table("Full books, encrypted", ["organization", "book", ">blocks", "key"], full.Select(book => (string[])
            [Printable.Text(book.organization), book.name, book.length.ToString(System.Globalization.CultureInfo.InvariantCulture), book.key]));
    }
}
