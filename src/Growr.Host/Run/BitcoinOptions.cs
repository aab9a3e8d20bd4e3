using System.CommandLine;
using Growr.Features.Rails.Providers.Bitcoin;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Host.Cli;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>Which Bitcoin node is asked, as arguments.</summary>
internal sealed class BitcoinOptions
{
    public const string AuthVariable = "GROWR_BITCOIN_RPC_AUTH";

    private readonly Option<string?> _rpc = new("--bitcoin-rpc")
    {
        Description = $"JSON-RPC address of your Bitcoin node. {AuthVariable} has its USER:PASSWORD.",
        HelpName = "URL",
    };
    private readonly Option<string?> _network = new("--bitcoin-network")
    {
        Description = "The Bitcoin chain: main (default), test, signet or regtest. Naming it turns Lightning on.",
        HelpName = "NAME",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_rpc);
        command.Options.Add(_network);
    }

    /// <exception cref="UserError">They cannot be used. Neither the address nor the secret is repeated.</exception>
    public BitcoinSettings Read(ParseResult arguments)
    {
        var (rpc, name) = (arguments.GetValue(_rpc), arguments.GetValue(_network));
        if (name is not (null or "main" or "test" or "signet" or "regtest"))
            throw Wrong("--bitcoin-network must be main, test, signet or regtest.");
        var network = Enum.Parse<BitcoinNetwork>(name ?? "main", ignoreCase: true);
        if (rpc is null) return new(Network: network);
        if (!Uri.TryCreate(rpc, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
            throw Wrong("--bitcoin-rpc needs an address such as http://127.0.0.1:8332.");
        if (url.UserInfo.Length > 0)
            throw Wrong($"Other users of this machine can read --bitcoin-rpc. Put USER:PASSWORD into {AuthVariable}.");
        ChainLink.RequireSafe(url, _rpc.Name);
        var auth = SecretVariable.Read(AuthVariable) is { Length: > 0 } secret ? secret : null;
        return auth?.Contains(':', StringComparison.Ordinal) == false
            ? throw Wrong($"Write {AuthVariable} as USER:PASSWORD.")
            : new(url, network, auth);
    }

    /// <summary>Lightning needs no chain node, so it is offered when the network is named.</summary>
    public LightningSettings ReadLightning(ParseResult arguments) => new(arguments.GetValue(_network));

    private static UserError Wrong(string message) => new(message, UserError.Usage);
}
