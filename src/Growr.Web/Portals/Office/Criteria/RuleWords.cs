using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Projects;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Office;

/// <summary>Any rule of a project's criteria in words. Brackets show what belongs together.</summary>
internal sealed class RuleWords(Words words, EligibilityCriteria criteria)
{
    public string Sentence(JsonNode? rule) =>
        Of(rule) is [var first, .. var rest] ? $"{char.ToUpperInvariant(first)}{rest}." : "";

    public string Of(JsonNode? rule) => rule switch
    {
        JsonObject { Count: 1 } only when only.First() is var (name, given) =>
            Operation(name, given is JsonArray list ? [.. list] : [given]),
        JsonArray list => string.Join(", ", list.Select(Inner)),
        _ => Literal(rule),
    };

    public string Credential(string id) =>
        string.Join(" / ", criteria.Credentials.First(one => one.Id == id).Types.Select(words.Credential));

    public string Path(string path) => path.Split('.', 2) switch
    {
        ["today"] => words["today"],
        ["loan", "amount"] => words["the amount of the loan"],
        ["loan", "duration"] => words["the number of payments"],
        ["loan", "instalment"] => words["the instalment"],
        ["loan", "currency"] => words["Currency"],
        ["loan", ..] => words["Loan"],
        ["project", ..] => words["Project"],
        ["item"] => words["the entry"],
        ["item", var claim] => $"“{words.Name(claim)}”",
        [var id, .. var claim] when criteria.Credentials.Any(one => one.Id == id) =>
            $"“{string.Join(": ", claim.Select(words.Name).Prepend(Credential(id)))}”",
        ["debts", "owed"] => words["the debt at partners"],
        ["debts", "monthly"] => words["the monthly payment to partners"],
        ["debts", "daysLate"] => words["the number of days late at partners"],
        _ => $"“{words.Name(path)}”",
    };

    private string Operation(string name, List<JsonNode?> given)
    {
        var parts = given.ConvertAll(part => name is "and" or "or" && IsComparison(part) ? Of(part) : Inner(part));
        var (a, b, c, all) = (parts[0], parts.ElementAtOrDefault(1), parts[^1], string.Join(", ", parts));
        return name switch
        {
            "var" => b is null ? Path($"{given[0]}") : words["{0}, or else {1}", Path($"{given[0]}"), b],
            "coalesce" => parts.Aggregate((left, right) => words["{0}, or else {1}", left, right]),
            "exists" => words["all of this is shown: {0}", Paths()],
            "missing" => words["some of this is not shown: {0}", Paths()],
            "and" => parts.Aggregate((left, right) => words["{0} and {1}", left, right]),
            "or" => parts.Aggregate((left, right) => words["{0} or {1}", left, right]),
            "!" => words["it is not true that {0}", a],
            "if" => words["if {0}, then {1}, otherwise {2}", a, b, c],
            "==" => words["{0} is {1}", a, b],
            "!=" => words["{0} is not {1}", a, b],
            "<" => words["{0} is less than {1}", a, b],
            "<=" => words["{0} is at most {1}", a, b],
            ">" => words["{0} is more than {1}", a, b],
            ">=" => words["{0} is at least {1}", a, b],
            "between" => words["{0} is from {1} to {2}", a, b, c],
            "in" => words["{0} is one of {1}", a, b],
            "startsWith" => words["{0} begins with {1}", a, b],
            "+" => string.Join(" + ", parts),
            "-" => b is null ? $"−{a}" : $"{a} − {b}",
            "*" => string.Join(" × ", parts),
            "/" => $"{a} ÷ {b}",
            "min" => words["the smallest of {0}", all],
            "max" => words["the largest of {0}", all],
            "round" => words["{0}, rounded to {1} decimals", a, b],
            "age" => words["the number of {0} from {1} to {2}", words["years"], a, b],
            "dateDiff" => words["the number of {0} from {1} to {2}", Unit(given[2]), a, b],
            "dateAdd" => $"{a} + {b} {Unit(given[2])}",
            "any" => words["for at least one entry of {0}, {1}", a, b],
            "all" => words["for every entry of {0}, {1}", a, b],
            "count" => words["the number of entries of {0} for which {1}", a, b],
            "sum" => words["the sum of {0}", a],
            "len" => words["the number of entries of {0}", a],
            _ => throw new UnreachableException(name),
        };

        string Paths() => string.Join(", ", given.Select(path => Path($"{path}")));
    }

    private static bool IsComparison(JsonNode? part) =>
        (part as JsonObject)?.First().Key is "==" or "!=" or "<" or "<=" or ">" or ">=";

    private string Inner(JsonNode? part) =>
        part is JsonObject inner && inner["var"] is null or JsonArray { Count: > 1 } ? $"({Of(part)})" : Of(part);

    private string Unit(JsonNode? unit) => $"{unit}" switch
    {
        "day" => words["days"],
        "week" => words["weeks"],
        "month" => words["months"],
        "year" => words["years"],
        _ => Inner(unit),
    };

    private string Literal(JsonNode? value) => (value?.GetValueKind(), $"{value}") switch
    {
        (null, _) => "–",
        (JsonValueKind.True, _) => words["Yes"],
        (JsonValueKind.False, _) => words["No"],
        (_, var code) when Choices.Contains(code) => words.Name(code),
        (_, var text) when DateOnly.TryParseExact(text, "O", CultureInfo.InvariantCulture, default, out var day) =>
            words.Of(day),
        (_, var text) => decimal.TryParse(text, CultureInfo.InvariantCulture, out _) ? text : $"“{text}”",
    };

    private static readonly HashSet<string> Choices =
        [.. CredentialCategory.All.SelectMany(category => category.Fields).SelectMany(claim => claim.Choices)];
}
