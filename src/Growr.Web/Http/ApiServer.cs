using System.IO.Compression;
using System.Net;
using System.Net.Security;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Node.Clustering;
using Growr.Node.Hosting;
using Growr.Web.Api;
using Growr.Web.Http.Forwarding;
using Growr.Web.Portals;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Growr.Web.Http;

/// <summary>
/// The HTTP server of a node. It ends before the node does. Its own container holds only Kestrel and the routing.
/// </summary>
internal sealed class ApiServer : IAsyncDisposable
{
    private readonly GrowrNode _node;
    private readonly WebApplication _app;
    private readonly HomeForwarder? _homes;
    private readonly IServerAddressesFeature _addresses;
    private ClusterListener? _listener;

    private ApiServer(GrowrNode node, WebApplication app, HomeForwarder? homes)
    {
        (_node, _app, _homes) = (node, app, homes);
        _addresses = app.Services.Get<IServer>().Features.GetRequiredFeature<IServerAddressesFeature>();
    }

    /// <summary>Where GraphQL requests go.</summary>
    public Uri Endpoint => new(Pages, GraphQLEndpoint.Path);

    /// <summary>Where other members pass requests on to; null without a cluster.</summary>
    public Uri? MemberAddress => _listener?.Address;

    /// <summary>The same use cases, for clients in this process.</summary>
    public Gate Gate => field ??= _node.Get<Gate>();

    /// <summary>For whoever becomes the node's first operator; null when there is one.</summary>
    public string? SetupCode { get; private set; }

    /// <summary>Where people open the portals.</summary>
    public Uri Pages => field ??= Address!;

    /// <param name="node">Started with sessions; see <see cref="NodeSettings.Http"/>.</param>
    /// <param name="at">A loopback address; port 0 takes any free one.</param>
    /// <param name="member">How requests are passed on in a cluster; null without one.</param>
    /// <exception cref="IOException">The port is taken.</exception>
    public static async Task<ApiServer> StartAsync(GrowrNode node, IPEndPoint at, MemberHttp? member = null)
    {
        var log = node.Settings.Log;
        var membersTls = member?.Tls is { } shown ? new MemberTls(shown, node.Settings.Clock, log) : null;
        var offered = node.Settings.Find<HttpSettings>() ?? HttpSettings.Plain;
        var tls = offered.Tls is { } files ? new RenewedCertificate(files, node.Settings.Clock, log) : null;
        var builder = Listening(at, offered, tls);
        var homes = member is null ? null : new HomeForwarder(member, membersTls, log);
        builder.Services.AddSingleton<IHostLifetime, CommandLifetime>().AddRoutingCore();
        builder.Services.AddResponseCompression(OfPages);
        var server = new ApiServer(node, builder.Build(), homes);
        try
        {
            await node.ServeAsync(async () =>
            {
                await server.JoinAsync(member, membersTls);
                await server.ListenAsync(offered);
            });
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    private IReadOnlyList<HttpRoute> Routes =>
        field ??= [.. _node.Get<IEnumerable<IEndpoint>>().SelectMany(endpoint => endpoint.Routes)];

    private HttpFront Front =>
        field ??= new(_node.Get<AddressLimit>(), _node.Get<ApiMetrics>(), _node.Settings.Log, _homes)
        {
            TakesClients = _node.Settings.Has(MemberRoles.Gateway),
            ShowAsync = _node.Get<PortalFront>().ShowAsync,
            ByHostAsync = _node.Get<HostNameFront>().AnswerAsync,
        };

    private async Task ListenAsync(HttpSettings offered)
    {
        if (offered.Proxies.Count > 0)
        {
            var known = new ForwardedHeadersOptions
            {
                ForwardedHeaders = ForwardedHeaders.XForwardedFor,
                ForwardLimit = null, // as many in a row as are known
            };
            known.KnownProxies.Clear();
            known.KnownIPNetworks.Clear();
            foreach (var proxy in offered.Proxies) known.KnownIPNetworks.Add(proxy);
            _app.UseForwardedHeaders(known);
        }
        _app.UseResponseCompression().Serve(Routes, Front.ForClients);
        _node.Get<OwnAddress>().Find = () => Address;
        try { await _app.StartAsync(); }
        catch (IOException taken) when (taken.InnerException is AddressInUseException)
        {
            throw new UserError($"{taken.Message} Choose another port with --http.");
        }
        SetupCode = await _node.Get<Operators>().AnyAsync() ? null : _node.Get<SetupCode>().Reveal();
    }

    /// <summary>Prepares a member of a cluster, when the tables are ready and before it takes clients.</summary>
    private async Task JoinAsync(MemberHttp? member, MemberTls? tls)
    {
        if (_node.Homes is not null)
            await WarmUp.RunAsync(_node.Actors, _node.Get<AccountsStore>());
        if (member is not null)
            _listener = await ClusterListener.OpenAsync(member.At, tls, app => app.Serve(Routes, Front.ForMembers));
    }

    private Uri? Address => _addresses.Addresses.Select(address => new Uri(address)).FirstOrDefault();

    /// <summary>A plain connection would show passwords and tokens to everybody on the way.</summary>
    /// <exception cref="UserError">Not an address of this machine alone.</exception>
    public static IPEndPoint Loopback(IPEndPoint at) => IPAddress.IsLoopback(at.Address)
        ? at
        : throw new UserError($"HTTP without TLS is allowed on loopback only, not on {at.Address}. Give "
            + $"--tls-certificate and --tls-key, use 127.0.0.1:{at.Port} behind a TLS proxy, "
            + "or name the TLS proxy of your own network with --http-proxy.", UserError.Usage);

    public async ValueTask DisposeAsync()
    {
        // Open streams end first, because they would hold the end up.
        _homes?.EndStreams();
        using (_homes)
        await using (_listener)
        await using (_app)
            await _app.StopAsync();
    }

    /// <summary>
    /// The size of a compressed answer can betray a secret in it (BREACH). So the API is not compressed, and the token
    /// of a form differs each time (<see cref="FormTokens"/>).
    /// </summary>
    private static void OfPages(ResponseCompressionOptions options)
    {
        options.EnableForHttps = true;
        options.MimeTypes = ["text/html", "text/css", "text/javascript", "image/svg+xml"];
        options.Providers.Add(new Brotli());
        options.Providers.Add(
            new GzipCompressionProvider(new GzipCompressionProviderOptions { Level = CompressionLevel.Optimal }));
    }

    private static WebApplicationBuilder Listening(IPEndPoint at, HttpSettings offered, RenewedCertificate? tls)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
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
        return builder;
    }

    /// <summary>Of the qualities that ASP.NET offers, 4 is worse than gzip, and 11 is too slow for each request.
    /// </summary>
    private sealed class Brotli : ICompressionProvider
    {
        public string EncodingName => "br";
        public bool SupportsFlush => true;

        public Stream CreateStream(Stream outputStream) =>
            new BrotliStream(outputStream, new BrotliCompressionOptions { Quality = 6 }, leaveOpen: true);
    }

    // Each costs some tens of kilobytes; a proxy in front needs far fewer.
    private const int ConnectionsMax = 2_000;

    // Proxies end what was idle for a minute: were it ended here first, a request might be on its way.
    private static readonly TimeSpan IdleMax = TimeSpan.FromSeconds(65);
}
