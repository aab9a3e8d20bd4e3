using System.CommandLine;
using Growr.Actors.Common;
using Growr.Actors.Marketplace;
using Growr.Node.Running;

namespace Growr.Host.Books;

/// <summary><c>--reason</c>: what other nodes are told about new books.</summary>
internal sealed class ReasonOption
{
    private const int CharsMax = OrganizationManifest.ReasonCharsMax;

    private readonly Option<string> _reason = new("--reason")
    {
        Description = "Why new books begin. It is published, so name no person.",
        HelpName = "TEXT",
    };

    public ReasonOption(Command command) => command.Add(_reason);

    /// <exception cref="UserError">It is empty or too long.</exception>
    public string? Read(ParseResult arguments) =>
        arguments.GetValue(_reason) is not { } typed ? null
        : TypedText.OneLine(typed) is { Length: > 0 and <= CharsMax } reason ? reason
        : throw new UserError($"--reason needs 1 to {CharsMax} characters.", UserError.Usage);
}
