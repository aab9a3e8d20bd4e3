using System.CommandLine;
using Growr.Node.Running;
using Growr.Web.Http;
using Growr.Web.Ussd;
using Growr.Web.Ussd.Gateways;

namespace Growr.Host.Run;

/// <summary>How the node answers USSD, as arguments.</summary>
internal sealed class UssdOptions
{
    private readonly Option<string[]> _doors = new("--ussd")
    {
        Description = $"With --http: answers a USSD gateway ({Names}) at /ussd/GATEWAY/SECRET. It is secret, so "
            + "give it only as GROWR_USSD, with commas between several.",
        HelpName = "GATEWAY:SECRET",
    };
    private readonly Option<string[]> _callers = new("--ussd-from")
    {
        Description = "With --ussd: IP address or range from which the gateway calls; can be repeated. By default any.",
        HelpName = "ADDRESS",
    };
    private readonly Option<string?> _code = new("--ussd-code")
    {
        Description = "With --ussd: what people dial, such as *384*77#. Text messages then name it.",
        HelpName = "CODE",
    };

    private static string Names => string.Join(", ", UssdGateways.All.Select(one => one.Name));

    public void AddTo(Command command)
    {
        command.Options.Add(_doors);
        command.Options.Add(_callers);
        command.Options.Add(_code);
    }

    /// <exception cref="UserError">It cannot be used. The secret is never repeated.</exception>
    public UssdSettings Read(ParseResult arguments, bool hasHttp)
    {
        var (doors, callers) = (arguments.GetValue(_doors) ?? [], arguments.GetValue(_callers) ?? []);
        var code = arguments.GetValue(_code);
        if (doors.Length > 0 && !hasHttp)
            throw Wrong("--ussd works only with the API. Add --http HOST:PORT.");
        if (doors.Length == 0 && (callers.Length > 0 || code is not null))
            throw Wrong("--ussd-from and --ussd-code work only with --ussd. Set GROWR_USSD=GATEWAY:SECRET.");
        if (code is not null && !(code is ['*' or '#', _, .., '#'] && code.Length <= CodeLengthMax
            && code.All(one => char.IsAsciiDigit(one) || one is '*' or '#')))
            throw Wrong($"\"{code}\" is not a code that people dial. Write one such as \"*384*77#\", with the quotes.");
        return new()
        {
            Doors = [.. doors.Select(Door)],
            Callers = [.. callers.Select(one => KnownProxies.Parse(one, "a gateway"))],
        };
    }

    /// <summary>What people dial; <see cref="Read"/> checks it.</summary>
    public string? DialCodeIn(ParseResult arguments) => arguments.GetValue(_code);

    private static (string, string) Door(string text) =>
        text.Split(':', 2) is [var name, var secret] && UssdGateways.Named(name) is { } gateway
            ? (gateway.Name, AddressSecret.Checked(secret, "--ussd"))
            : throw Wrong($"--ussd needs a gateway and a secret, such as africastalking:SECRET. Gateways: {Names}.");

    private static UserError Wrong(string message) => new(message, UserError.Usage);

    private const int CodeLengthMax = 20;
}
