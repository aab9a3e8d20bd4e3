using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Benchmarks.Workloads.Clustering;

namespace Growr.Benchmarks.Everything;

/// <summary>
/// Plays a file of lines such as <c>admin addNote(borrowerId: $member, text: $new) -> note=noteId</c>: who asks, the
/// field, and names for parts of the answer. A session gets the name of its person. <c>$new</c> is a new text,
/// <c>$newPhone</c> and <c>$newEmail</c> a new contact, <c>$totp</c> the code of <c>$secret</c>, and <c>100kes</c> an
/// amount. A line such as <c>let phone=$newPhone</c> only gives a name.
/// </summary>
internal static partial class Story
{
    public static async Task PlayAsync(TimedLender lender, string file)
    {
        var uses = new Dictionary<string, int>();
        foreach (var line in Script.Lines(file))
            if (Naming().Match(line) is { Success: true, Groups: var naming })
                lender.Values[naming["name"].Value] = ValueOf(lender, naming["value"].Value)!;
            else
            {
                var parts = Line().Match(line).Groups;
                var name = parts["field"].Value;
                var use = uses[name] = uses.GetValueOrDefault(name) + 1;
                await PlayAsync(lender, parts, $"{parts["person"]} {name}, {file} {use}");
            }
    }

    private static async Task PlayAsync(TimedLender lender, GroupCollection line, string row)
    {
        var field = Fields.All.Single(one => one.Name == line["field"].Value);
        var arguments = Amount().Replace(line["arguments"].Value, """{amount: "$1" currency: "KES"}""");
        arguments = Name().Replace(arguments, name => Fields.Literal(ValueOf(lender, name.Groups[1].Value)));
        var document = Fields.DocumentOf(field, arguments);
        var outcome = await lender.Timings.TimeAsync(
            field.Name, row, () => lender.AskAsync(line["person"].Value, document));
        if (outcome.Refusal is not null) Site.Note($"round {lender.Round}, {row}: {outcome.Refusal} {outcome.Text}");
        var answer = outcome.Refusal is null ? JsonNode.Parse(outcome.Text) : null;
        foreach (var (name, path) in line["name"].Captures.Zip(line["path"].Captures))
            switch (path.Value.Split('.', StringSplitOptions.RemoveEmptyEntries).Aggregate(answer, PartOf))
            {
                case null: lender.Values.Remove(name.Value); break;
                case JsonObject session when session.ContainsKey("accessToken"):
                    lender.SignIn(name.Value, session);
                    break;
                case var value: lender.Values[name.Value] = value; break;
            }
    }

    /// <summary>A number below zero counts from the end of a list.</summary>
    private static JsonNode? PartOf(JsonNode? whole, string name) => whole is not JsonArray items ? whole?[name]
        : int.Parse(name, CultureInfo.InvariantCulture) is var at && at < 0 ? items.ElementAtOrDefault(^-at)
        : items.ElementAtOrDefault(at);

    private static JsonNode? ValueOf(TimedLender lender, string name) => name switch
    {
        "new" => $"N{Ids.NewRandom()[..8]}",
        "newPhone" => lender.NewPhone(),
        "newEmail" => $"{Ids.NewRandom()}@ahero.example",
        "totp" => AdminWork.CodeOf($"{lender.Values["secret"]}"),
        _ => lender.Values.GetValueOrDefault(name),
    };

    [GeneratedRegex(@"^(?<person>\w+) (?<field>\w+)(\((?<arguments>.*)\))?( +->( +(?<name>\w+)=(?<path>\S+))+)?$")]
    private static partial Regex Line();

    [GeneratedRegex(@"^let (?<name>\w+)=\$(?<value>\w+)$")]
    private static partial Regex Naming();

    [GeneratedRegex(@"\$(\w+)")]
    private static partial Regex Name();

    [GeneratedRegex(@"(\d+)kes")]
    private static partial Regex Amount();
}
