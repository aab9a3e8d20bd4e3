using System.CommandLine;
using System.Net;
using Growr.Host.Cli;
using Growr.Node.Running;
using Growr.Web.Http;

namespace Growr.Host.Run;

/// <summary>The same as arguments. Metrics show how much a node does, and need no password.</summary>
internal sealed class MetricsOptions
{
    private readonly Option<string?> _at = new("--metrics")
    {
        Description = "Offer metrics at /metrics on this address, in Prometheus' text format; port 0 takes a free "
            + "port. Without --metrics-collector it must be on loopback. By default there are none.",
        HelpName = "HOST:PORT",
    };
    private readonly Option<string[]> _collectors = new("--metrics-collector")
    {
        Description = "With --metrics: another IP address or range that can read them; can be repeated.",
        HelpName = "ADDRESS",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_at);
        command.Options.Add(_collectors);
    }

    /// <summary>Null without metrics.</summary>
    /// <exception cref="UserError">The options do not fit together.</exception>
    public MetricsSettings? Read(ParseResult arguments)
    {
        var named = arguments.GetValue(_collectors) ?? [];
        if (arguments.GetValue(_at) is not { } place)
            return named is []
                ? null
                : throw new UserError("--metrics-collector needs --metrics HOST:PORT. Add it.", UserError.Usage);
        var at = Arguments.Listen(place);
        if (named is [] && !IPAddress.IsLoopback(at.Address))
            throw new UserError(
                $"Metrics are offered on loopback only, not on {at.Address}. Use 127.0.0.1:{at.Port}, or name the "
                    + "address or network of your collector with --metrics-collector.",
                UserError.Usage
            );
        return new(at, [.. named.Select(one => KnownProxies.Parse(one, "a collector"))]);
    }
}
