using System.Collections;
using System.CommandLine;
using Growr.Host.Backup.Scheduled;
using Growr.Host.Books;
using Growr.Host.Run;
using Growr.Node.Running;
using Microsoft.Extensions.Logging;

namespace Growr.Host.Cli;

/// <summary>
/// Options of <c>growr run</c> that are not typed come from the environment, where services and containers have their
/// settings: <c>--public-url</c> is <c>GROWR_PUBLIC_URL</c>, a switch is <c>true</c> or <c>false</c>, and an option
/// that can be repeated is a list with commas.
/// </summary>
internal static class OptionVariables
{
    /// <summary>The arguments that the environment adds to what was typed.</summary>
    /// <param name="typed">Understood, and of <c>growr run</c>.</param>
    /// <param name="variables">The environment.</param>
    /// <param name="log">Hears of variables that look like settings and are none.</param>
    /// <exception cref="UserError">A switch is neither on nor off, or a secret was typed.</exception>
    public static IReadOnlyList<string> Read(ParseResult typed, IDictionary variables, ILogger log)
    {
        var options = typed.CommandResult.Command.Options.ToDictionary(NameOf);
        if (options.Values.FirstOrDefault(option => HasSecret(typed, option)) is { } secret)
            throw new UserError(
                $"Other users of this machine can read {secret.Name}. Put it into {NameOf(secret)}.", UserError.Usage);
        var added = new List<string>();
        foreach (var name in variables.Keys.Cast<string>().Where(IsSetting).Order(StringComparer.Ordinal))
        {
            if (variables[name] is not string { Length: > 0 } value)
                continue;
            if (!options.TryGetValue(name, out var option))
                log.LogWarning("{Variable} is not a setting of growr run and is ignored.", name);
            else if (typed.GetResult(option) is null or { Implicit: true })
                added.AddRange(Values(option, name, value).Select(one => $"{option.Name}={one}"));
        }
        return added;
    }

    /// <summary>One option as it was typed or set, unchecked; null if it is neither.</summary>
    public static string? ValueOf(ParseResult typed, string name)
    {
        var option = typed.CommandResult.Command.Options.Single(one => one.Name == name);
        if (typed.GetResult(option) is not { Implicit: false } given)
            return Environment.GetEnvironmentVariable(NameOf(option)) is { Length: > 0 } value ? value : null;
        return given.Tokens is [.., var last] ? last.Value : option.ValueType == typeof(bool) ? bool.TrueString : null;
    }

    private static bool HasSecret(ParseResult typed, Option option) =>
        typed.GetResult(option) is { Implicit: false } given && option.Name switch
        {
            "--ussd" or "--sms-replies" => true,
            // Hosted services have their key in the address.
            "--rootstock-rpc" => given.Tokens.Any(token =>
                Uri.TryCreate(token.Value, UriKind.Absolute, out var url) && url.PathAndQuery != "/"),
            _ => false,
        };

    /// <summary>The variable of an option.</summary>
    private static string NameOf(Option option) =>
        Prefix + option.Name.TrimStart('-').Replace('-', '_').ToUpperInvariant();

    private static IEnumerable<string> Values(Option option, string name, string value)
    {
        if (option.ValueType == typeof(bool) && !bool.TryParse(value, out _))
            throw new UserError($"{name} is \"{value}\". Write true or false.", UserError.Usage);
        return option.ValueType.IsArray ? BootstrapOption.Split(value) : [value];
    }

    private static bool IsSetting(string name) =>
        name.StartsWith(Prefix, StringComparison.Ordinal)
        && !ReadElsewhere.Any(other => name == other || name == other + SecretVariable.OfFile);

    // Where they are needed, by other commands, too.
    private static readonly string[] ReadElsewhere =
    [
        DatabaseOption.Variable,
        KeysDatabaseOption.Variable,
        BootstrapOption.Variable,
        EncryptionKeyOption.Variable,
        DeliveryOptions.SmtpPasswordVariable,
        PlaceArgument.AccessKeyVariable,
        PlaceArgument.SecretKeyVariable,
        BitcoinOptions.AuthVariable,
        SmsOptions.TokenVariable,
    ];

    private const string Prefix = "GROWR_";
}
