using System.Net;
using System.Net.Security;
using Growr.Host.Accounts;
using Growr.Host.Api.Credentials;
using Growr.Host.Api.Exports;
using Growr.Host.Api.Forwarding;
using Growr.Host.Api.GraphiQL;
using Growr.Host.Api.Imports;
using Growr.Host.Api.Live;
using Growr.Host.Api.OpenId;
using Growr.Host.Api.Statements;
using Growr.Host.Cli;
using Growr.Host.Clustering;
using Growr.Host.Node;
using Growr.Host.Portals;
using Growr.Host.Rails;
using Growr.Host.Telemetry;
using Growr.Host.UseCases;
using Growr.Host.Ussd;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Host.Api;

/// <summary>The HTTP side of a node: people, sessions and the GraphQL API before its services. Ends before the node does.</summary>
internal sealed class ApiServer : IAsyncDisposable
{
    private readonly WebApplication _app;
    private readonly AccountServices _accounts;

    private readonly LiveServices _live;
    private readonly HomeForwarder? _homes;
    private readonly MemberDoor? _door;

    private ApiServer(WebApplication app, AccountServices accounts, LiveServices live, ApiMetrics metrics, string? setupCode, HomeForwarder? homes, MemberDoor? door) =>
        (_app, _accounts, _live, Metrics, SetupCode, _homes, _door) = (app, accounts, live, metrics, setupCode, homes, door);

    /// <summary>Where GraphQL requests go.</summary>
    public Uri Endpoint => new($"{_app.Services.GetRequiredService<IServer>().Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.First()}{HttpFront.GraphQLPath}");

    /// <summary>Where other members pass requests on to; null without a cluster.</summary>
    public Uri? MemberAddress => _door?.Address;

    public ApiMetrics Metrics { get; }

    /// <summary>The same use cases, for clients in this process.</summary>
    public required Gate Gate { get; init; }

    /// <summary>For whoever becomes the node's first operator; null when there is one.</summary>
    public string? SetupCode { get; }

    internal PortalFront Portals { get; private init; } = null!;

    /// <summary>Where people open the portals.</summary>
    public Uri Pages => new(Endpoint, "/");

    /// <param name="node">Started with sessions; see <see cref="NodeSettings.Http"/>.</param>
    /// <param name="at">A loopback address; port 0 takes any free one.</param>
    /// <param name="log">Hears of faults.</param>
    /// <param name="member">How requests are passed on in a cluster; null without one.</param>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<ApiServer> StartAsync(GrowrNode node, IPEndPoint at, TextWriter log, MemberHttp? member = null)
    {
        var membersTls = member?.Tls is { } shown ? new MemberTls(shown, node.Settings.Clock, log) : null;
        var accounts = await AccountServices.OpenAsync(node, log);
        var homes = member is null ? null : new HomeForwarder(member, membersTls, log);
        MemberDoor? door = null;
        try
        {
            var (offered, metrics) = (node.Settings.HttpSettings, new ApiMetrics());
            var live = new LiveServices(node);
            var desks = new Desks(node, accounts, metrics, live.News, log);
            var gate = new Gate(desks);
            var callers = new CallerReader(accounts.Sessions, node.IsSuspended, new RequestLimit(offered.RequestsPerSecondOfUser, "You send too many requests. Wait a second."), node.Settings.PublicUrl)
            {
                IsDeleted = node.Tenancy.Deletions.Has,
                WhyStopped = node.WhyStopped,
                Gossip = node.Gossip,
                Keys = desks.ApiKeys,
            };
            var schema = new GrowrSchema(gate);
            var runner = new GraphQLRunner(schema, offered, metrics, log) { Quotas = node.Tenancy.Quotas };
            var graphQL = new GraphQLEndpoint(runner, callers, new EventStreams(runner, callers, live.Sessions, live.Stopping));
            var browsers = new BrowserDoor(callers, accounts.Logins, node.Settings.PublicUrl);
            var portals = new PortalFront(gate, callers, browsers);
            var front = new HttpFront(graphQL, browsers, new OpenIdEndpoint(desks.OpenId), new IssuerEndpoint(node),
                new ExportEndpoint(callers, gate), new AddressLimit(offered.RequestsPerSecond),
                offered.HasPage ? new GraphiQLPage() : null, metrics, log, new StatementEndpoint(gate, callers),
                new ImportEndpoint(new MemberImport(node, accounts), new LoanImport(desks.Lending), gate, callers),
                new HealthEndpoint(node.Readiness, log), homes)
            {
                TakesClients = node.Settings.Has(Actors.Common.MemberRoles.Gateway),
                Portals = portals,
                Rails = new RailEndpoint(node, desks.MobileMoney),
                Ussd = new UssdEndpoint(node, accounts),
                Replies = node.Settings.Delivery.Sms?.ReplySecret is { } secret ? new(gate, secret) : null,
            };
            node.Switchboard.Serve(gate, log);
            var app = Build(at, offered, front, offered.Tls is { } files ? new RenewedCertificate(files, node.Settings.Clock, log) : null);
            if (node.Homes is not null) await WarmUp.RunAsync(node.Actors, schema, accounts.Store);
            if (member is not null) door = await MemberDoor.OpenAsync(member.At, membersTls, RequestSpan.OfMembers(front.HandlePassedOnAsync));
            await app.StartAsync();
            var setupCode = await accounts.Operators.AnyAsync() ? null : desks.Setup.Reveal();
            desks.Webhooks.Start();
            var server = new ApiServer(app, accounts, live, metrics, setupCode, homes, door)
            {
                Gate = gate,
                Portals = portals,
            };
            desks.MobileMoney.Start(server.Pages);
            desks.Texts.Start();
            return server;
        }
        catch
        {
            if (door is not null) await door.DisposeAsync();
            homes?.Dispose();
            await accounts.DisposeAsync();
            throw;
        }
    }

    /// <summary>A plain connection would show passwords and tokens to everybody on the way.</summary>
    /// <exception cref="UserError">Not an address of this machine alone.</exception>
    public static IPEndPoint Loopback(IPEndPoint at) => IPAddress.IsLoopback(at.Address)
        ? at
        : throw new UserError($"HTTP without TLS is allowed on loopback only, not on {at.Address}. Give "
            + $"--tls-certificate and --tls-key, use 127.0.0.1:{at.Port} behind a TLS proxy, "
            + "or name the TLS proxy of your own network with --http-proxy.", UserError.Usage);

    public async ValueTask DisposeAsync()
    {
        _live.Dispose();        // first: a stream that is open would hold the end up
        _homes?.EndStreams();
        await _app.StopAsync();
        await _app.DisposeAsync();
        if (_door is not null) await _door.DisposeAsync();
        _homes?.Dispose();
        await Gate.Desks.Webhooks.DisposeAsync();
        await Gate.Desks.MobileMoney.DisposeAsync();
        await Gate.Desks.Texts.DisposeAsync();
        await _accounts.DisposeAsync();
        Metrics.Dispose();
    }

    private static WebApplication Build(IPEndPoint at, HttpSettings offered, HttpFront front, RenewedCertificate? tls)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>();
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(at, listen =>
            {
                listen.Protocols = tls is null ? HttpProtocols.Http1 : HttpProtocols.Http1AndHttp2;
                if (tls is null) listen.Use(KnownProxies.Only(offered.Proxies));
                listen.Use(new ConnectionLimit(offered.Proxies).Before);
                if (tls is not null) listen.UseHttps(new TlsHandshakeCallbackOptions { OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions { ServerCertificateContext = tls.Current }) });
            });
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = GraphQLRequest.BodyBytesMax;
            kestrel.Limits.MaxConcurrentConnections = ConnectionsMax;
            kestrel.Limits.KeepAliveTimeout = IdleMax;
            kestrel.Limits.RequestHeadersTimeout = offered.HeadWithin;
            kestrel.Limits.MinRequestBodyDataRate = kestrel.Limits.MinResponseDataRate = new MinDataRate(HttpSettings.BytesPerSecondMin, offered.SlowFor);
        });
        var app = builder.Build();
        if (offered.Proxies.Count > 0)
        {
            var known = new ForwardedHeadersOptions { ForwardedHeaders = ForwardedHeaders.XForwardedFor, ForwardLimit = null };      // as many in a row as are known
            known.KnownProxies.Clear();
            known.KnownIPNetworks.Clear();
            foreach (var proxy in offered.Proxies) known.KnownIPNetworks.Add(proxy);
            app.UseForwardedHeaders(known);
        }
        app.Run(RequestSpan.OfClients(front.HandleAsync));
        return app;
    }

    // Each costs some tens of kilobytes; a proxy in front needs far fewer.
    private const int ConnectionsMax = 2_000;

    // Proxies end what was idle for a minute: were it ended here first, a request might be on its way.
    private static readonly TimeSpan IdleMax = TimeSpan.FromSeconds(65);
}
