using System.CommandLine;
using System.Net;
using Growr.Host.Cli;
using Growr.Node.Clustering;
using Growr.Node.Running;
using Growr.Web.Api;
using Growr.Web.Http;

namespace Growr.Host.Run;

/// <summary>How the API is offered, as arguments.</summary>
internal sealed class HttpOptions
{
    private readonly Option<string?> _http = new("--http")
    {
        Description = "Address of the GraphQL API; port 0 takes a free port. Without TLS it must be on loopback, or "
            + "for a proxy in your own network. Without this option there is no API.",
        HelpName = "HOST:PORT",
    };
    private readonly Option<string?> _certificate = new("--tls-certificate")
    {
        Description = "With --http: the certificate with its chain, in PEM. Without it connections are not encrypted.",
        HelpName = "FILE",
    };
    private readonly Option<string?> _key = new("--tls-key") { Description = "With --tls-certificate: its private key in PEM, not encrypted.", HelpName = "FILE" };
    private readonly Option<ulong?> _rate = new("--http-rate")
    {
        Description = "Rate limit a second for one address, with bursts of four times that; 0 for no limit. By default "
            + $"{HttpSettings.RateDefault} with TLS or --http-proxy, and no limit otherwise, because clients of a "
            + "proxy share its address.",
        HelpName = "N",
        CustomParser = Arguments.Count,
    };

    private readonly Option<ulong?> _userRate = new("--http-user-rate")
    {
        Description = "Rate limit a second for one user, with bursts of four times that; 0 for no limit. By default "
            + $"{HttpSettings.RateDefault}.",
        HelpName = "N",
        CustomParser = Arguments.Count,
    };

    private readonly Option<string[]> _proxies = new("--http-proxy")
    {
        Description = "With --http: IP address or range of a reverse proxy, whose X-Forwarded-For is "
            + "trusted; can be repeated.",
        HelpName = "ADDRESS",
    };
    private readonly Option<bool> _noIntrospection = new("--no-introspection")
    {
        Description = "With --http: clients cannot ask for the schema.",
    };
    private readonly Option<bool> _page = new("--graphiql") { Description = "With --http: a browser that opens /graphql gets a page to try the API with." };
    private readonly Option<string?> _documents = new("--documents")
    {
        Description = "With --http: the only GraphQL documents that run, as a JSON object from the SHA-256 of each to "
            + "its text, or as the file that Relay's compiler writes.",
        HelpName = "FILE",
    };

    public void AddTo(Command command)
    {
        foreach (var option in (Option[])[_http, _certificate, _key, _rate, _userRate, _proxies, _noIntrospection, _page, _documents]) command.Options.Add(option);
    }

    /// <exception cref="UserError">Not to be offered there, or half of a certificate.</exception>
    public (IPEndPoint? At, HttpSettings Settings) Read(ParseResult arguments)
    {
        if (arguments.GetValue(_http) is null && Needless(arguments) is { } needless)
            throw new UserError($"{needless.Name} works only with the API. Add --http HOST:PORT, or leave out "
                + $"{needless.Name}.", UserError.Usage);
        var (certificate, key) = (arguments.GetValue(_certificate), arguments.GetValue(_key));
        if ((certificate is null) != (key is null))
            throw new UserError("--tls-certificate and --tls-key need each other. Give both, such as --tls-certificate "
                + "chain.pem --tls-key key.pem.", UserError.Usage);
        var tls = certificate is null ? null : new TlsFiles(certificate, key!);
        var proxies = (arguments.GetValue(_proxies) ?? []).Select(KnownProxies.Parse).ToList();
        var rate = arguments.GetValue(_rate) is { } told ? Rate(told) : tls is null && proxies.Count == 0 ? 0 : HttpSettings.RateDefault;
        var at = arguments.GetValue(_http) is { } place ? Arguments.Listen(place) : null;
        var documents = arguments.GetValue(_documents) is { } file ? KnownDocuments.Read(file) : null;
        var (isTold, hasPage) = (!arguments.GetValue(_noIntrospection), arguments.GetValue(_page));
        if (hasPage && (!isTold || documents is not null))
            throw new UserError("--graphiql needs the schema and sends any document. Leave out --no-introspection and "
                + "--documents, or --graphiql.", UserError.Usage);
        return (at is null || tls is not null || proxies.AreNear() ? at : ApiServer.Loopback(at), new HttpSettings(tls, rate) { IsSchemaTold = isTold, HasPage = hasPage, Documents = documents, Proxies = proxies, RequestsPerSecondOfUser = Rate(arguments.GetValue(_userRate) ?? HttpSettings.RateDefault) });
    }

    private Option? Needless(ParseResult arguments) => ((Option[])[_certificate, _key, _rate, _userRate, _proxies, _noIntrospection, _page, _documents])
        .FirstOrDefault(option => arguments.GetResult(option) is { Implicit: false });

    private static int Rate(ulong told) => (int)Math.Min(told, HttpSettings.RateMax);
}
