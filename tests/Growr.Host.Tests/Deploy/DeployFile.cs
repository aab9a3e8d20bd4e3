using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;
using YamlDotNet.Core;
using YamlDotNet.Serialization;

namespace Growr.Host.Tests.Deploy;

/// <summary>Reads the files of deploy/.</summary>
internal static partial class DeployFile
{
    public static string PathOf(string name) => Path.Combine(Sources.Root, "deploy", name);

    public static string Text(string name) => File.ReadAllText(PathOf(name));

    /// <summary>A file in YAML. All its values are strings.</summary>
    /// <param name="name">Below deploy/.</param>
    /// <param name="given">The values of variables such as <c>${NAME}</c>.</param>
    public static JsonNode Yaml(string name, IReadOnlyDictionary<string, string>? given = null)
    {
        var text = Reference().Replace(Text(name), found => ValueOf(found, given!));
        using var lines = new StringReader(text);
        var read = new DeserializerBuilder().Build().Deserialize<object>(new MergingParser(new Parser(lines)));
        return JsonNode.Parse(new SerializerBuilder().JsonCompatible().Build().Serialize(read))!;
    }

    /// <summary>The services that Docker Compose makes of a blueprint, whose .env is the example with more lines.
    /// </summary>
    public static async Task<JsonObject> ComposedAsync(string blueprint, string lines)
    {
        using var folder = new TestFolder();
        folder.Write("compose.yml", Text($"compose/{blueprint}/compose.yml"));
        folder.Write(".env", Answered($"compose/{blueprint}/.env.example") + lines);
        // A warning is not JSON, so it fails the test.
        var printed = await Bash.RunAsync(
            """ "$tools/docker-compose" config --format json 2>&1""", folder.Path, ("tools", Tools));
        return JsonNode.Parse(printed)!["services"]!.AsObject();
    }

    /// <summary>The variables of a file with a line for each, once the operator has chosen a place for backups.
    /// </summary>
    public static Dictionary<string, string> Variables(string name) => VariablesIn(Answered(name));

    /// <summary>The variables of a file as it is shipped.</summary>
    public static Dictionary<string, string> Unanswered(string name) => VariablesIn(Text(name));

    /// <summary>The port of HOST:PORT.</summary>
    public static string Port(string place) => place[(place.LastIndexOf(':') + 1)..];

    /// <summary>Where <c>tests/setup</c> installs the programs that read these files.</summary>
    public static string Tools
    {
        get
        {
            RequiresAttribute.Check(Need.Tools);
            return Path.Combine(Sources.Root, "tests", ".deploy", "bin");
        }
    }

    private static Dictionary<string, string> VariablesIn(string text) =>
        Variable().Matches(text).ToDictionary(one => one.Groups[1].Value, one => one.Groups[2].Value);

    /// <summary>A file of settings in which the first place that it proposes for backups is chosen.</summary>
    private static string Answered(string name) =>
        ProposedPlace().Replace(Text(name).Replace("#BACKUP_FOLDER=", "BACKUP_FOLDER="), "GROWR_BACKUP_TO=", count: 1);

    private static string ValueOf(Match reference, IReadOnlyDictionary<string, string> given)
    {
        var (name, other) = (reference.Groups["name"].Value, reference.Groups["other"].Value);
        return (reference.Groups["rule"].Value, given.GetValueOrDefault(name, "")) switch
        {
            (":-", "") => other,
            (":+", "") => "",
            (":+", _) => given.Aggregate(
                other, (text, one) => text.Replace($"${one.Key}", one.Value, StringComparison.Ordinal)),
            _ => given[name],
        };
    }

    [GeneratedRegex(@"\$\{(?<name>\w+)(?<rule>:.)?(?<other>[^}]*)\}")]
    private static partial Regex Reference();

    [GeneratedRegex("^#GROWR_BACKUP_TO=", RegexOptions.Multiline)]
    private static partial Regex ProposedPlace();

    [GeneratedRegex("^([A-Z_]+)=(.*)$", RegexOptions.Multiline)]
    private static partial Regex Variable();
}
