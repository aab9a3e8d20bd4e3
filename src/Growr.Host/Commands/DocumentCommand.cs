using System.CommandLine;

namespace Growr.Host.Commands;

/// <summary><c>growr document</c>: documents that parties signed.</summary>
internal static class DocumentCommand
{
    public static Command Build(TextWriter output, TextWriter errors) =>
        new("document", "Check agreements and contracts that parties signed.") { VerifyCommand.Build(output, errors) };
}
