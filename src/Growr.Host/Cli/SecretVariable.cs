using System.Text;
using Growr.Node.Running;

namespace Growr.Host.Cli;

/// <summary>
/// A secret from the environment, or from a file that the environment names, as containers get theirs: GROWR_X or
/// GROWR_X_FILE.
/// </summary>
internal static class SecretVariable
{
    public const string OfFile = "_FILE";

    /// <summary>Null when neither is set.</summary>
    /// <exception cref="UserError">Both are set, or the file cannot be read or is empty.</exception>
    public static string? Read(string variable)
    {
        var secret = Environment.GetEnvironmentVariable(variable);
        if (Environment.GetEnvironmentVariable(variable + OfFile) is not { Length: > 0 } path)
            return secret;
        if (secret is { Length: > 0 })
            throw new UserError($"{variable} and {variable}{OfFile} are both set. Keep one of them.", UserError.Usage);
        var text = Encoding.UTF8.GetString(GivenFile.Text(path)).TrimEnd('\r', '\n');
        return text.Length > 0 ? text : throw new UserError($"{path} is empty. Write the value of {variable} into it.");
    }
}
