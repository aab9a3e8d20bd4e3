using System.CommandLine;
using System.Globalization;
using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Features.Rails.Providers.Rootstock;
using Growr.Node.Running;

namespace Growr.Host.Run;

/// <summary>The Rootstock node and its tokens, as arguments.</summary>
internal sealed class RootstockOptions
{
    private readonly Option<string?> _rpc = new("--rootstock-rpc")
    {
        Description = "JSON-RPC address of a Rootstock node. Organizations can then connect wallets on Rootstock.",
        HelpName = "URL",
    };
    private readonly Option<string?> _network = new("--rootstock-network")
    {
        Description = "With --rootstock-rpc: the chain that it must be on: main (the default), test or regtest.",
        HelpName = "NAME",
    };
    private readonly Option<string[]> _tokens = new("--rootstock-token")
    {
        Description = "With --rootstock-rpc: an additional token that is valued at one US dollar; can be repeated.",
        HelpName = "NAME=CONTRACT:DIGITS",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_rpc);
        command.Options.Add(_network);
        command.Options.Add(_tokens);
    }

    /// <exception cref="UserError">They cannot be used. The address is never repeated.</exception>
    public RootstockSettings Read(ParseResult arguments)
    {
        var (network, added) = (arguments.GetValue(_network), arguments.GetValue(_tokens) ?? []);
        if (arguments.GetValue(_rpc) is not { } rpc)
            return network is null && added is []
                ? RootstockSettings.Off
                : throw Wrong("--rootstock-network and --rootstock-token work only with --rootstock-rpc. Add it.");
        if (!Uri.TryCreate(rpc, UriKind.Absolute, out var url)
            || url is not { Scheme: "http" or "https", UserInfo: "" })
            throw Wrong("--rootstock-rpc needs an address without a password, such as http://127.0.0.1:4444.");
        ChainLink.RequireSafe(url, _rpc.Name);
        var chain = network switch
        {
            null or "main" => RootstockAddress.MainChain,
            "test" => RootstockAddress.TestChain,
            "regtest" => RootstockAddress.LocalChain,
            _ => throw Wrong("--rootstock-network must be main, test or regtest."),
        };
        List<DollarToken> tokens = chain == RootstockAddress.MainChain ? [.. DollarToken.OfMainChain] : [];
        foreach (var token in added.Select(one => Token(one, chain)))
            tokens.Add(token.Name is "BTC" or "RBTC" or "SAT" or "MSAT" or "USD"
                || tokens.Exists(one => one.Name == token.Name || one.Contract == token.Contract)
                ? throw Wrong($"--rootstock-token {token.Name}: this name or contract is taken. Each needs its own.")
                : token);
        return new(url, chain, tokens);
    }

    private static DollarToken Token(string text, int chain) =>
        text.Split('=', ':') is [{ Length: >= 2 and <= 12 } name, var contract, var number]
        && name.All(char.IsAsciiLetterOrDigit) && RootstockAddress.IsValid(contract, chain)
        && int.TryParse(number, CultureInfo.InvariantCulture, out var digits)
        && digits is >= 2 and <= TokenAmount.DigitsMax
            ? new(name.ToUpperInvariant(), contract.ToLowerInvariant(), digits)
            : throw Wrong($"--rootstock-token \"{text}\" is not NAME=CONTRACT:DIGITS. Give 2 to 12 letters or digits, "
                + $"the address of the contract, and its 2 to {TokenAmount.DigitsMax} decimals.");

    private static UserError Wrong(string message) => new(message, UserError.Usage);
}
