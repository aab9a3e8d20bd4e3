using System.CommandLine;
using Growr.Features.Rates;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Where exchange rates come from, as arguments.</summary>
internal sealed class RateOptions
{
    private readonly Option<string[]> _sources = new("--rates")
    {
        Description = $"A source of exchange rates ({Names}); give at least two. The URL is for tests.",
        HelpName = "NAME[=URL]",
    };

    private static string Names => string.Join(", ", RateSource.All.Select(one => one.Name));

    public void AddTo(Command command) => command.Options.Add(_sources);

    /// <exception cref="UserError">They could never give a rate, or one source would count as two.</exception>
    public RateSettings Read(ParseResult arguments)
    {
        List<RateSource> sources = [.. (arguments.GetValue(_sources) ?? []).Select(Source)];
        if (sources.Exists(one => sources.Count(other => other.Name == one.Name || other.Url == one.Url) > 1))
            throw Wrong($"--rates names one source twice. Choose different ones: {Names}.");
        return sources is [_] ? throw Wrong($"--rates needs at least two sources: {Names}.") : new(sources);
    }

    private static RateSource Source(string text)
    {
        var parts = text.Split('=', 2);
        var known = RateSource.All.FirstOrDefault(one => one.Name.Equals(parts[0], StringComparison.OrdinalIgnoreCase))
            ?? throw Wrong($"--rates does not know \"{parts[0]}\". Sources: {Names}.");
        if (parts is not [_, var address])
            return known;
        return Uri.TryCreate(address, UriKind.Absolute, out var url)
            && url is { Scheme: "https" } or { Scheme: "http", IsLoopback: true }
            ? known with { Url = url }
            : throw Wrong($"--rates {known.Name}=URL needs an https address, or an http address on this machine.");
    }

    private static UserError Wrong(string message) => new(message, UserError.Usage);
}
