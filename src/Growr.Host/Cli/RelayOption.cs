using System.CommandLine;
using Growr.Hypercore.Crypto;
using Growr.Node.Running;

namespace Growr.Host.Cli;

/// <summary>Who relays for us where two NATs let no direct way through: without one such peers do not meet.</summary>
internal sealed class RelayOption
{
    private readonly Option<string?> _key = new("--relay-through")
    {
        Description = "Key of a relay for peers that cannot reach each other directly. The relay cannot read what it "
            + "passes on. growr dht bootstrap --relay runs one and prints its key.",
        HelpName = "KEY",
    };

    public void AddTo(Command command) => command.Options.Add(_key);

    /// <summary>Null when none is given.</summary>
    /// <exception cref="UserError">What was given is no key.</exception>
    public PublicKey? Read(ParseResult arguments)
    {
        if (arguments.GetValue(_key) is not { } text) return null;
        // Keys of nodes and of books are written alike.
        if (CoreKey.TryParse(text, out var key)) return new PublicKey(key.Span);
        throw new UserError($"\"{text}\" is not the key of a relay. growr dht bootstrap --relay prints it: 64 characters (hex).", UserError.Usage);
    }
}
