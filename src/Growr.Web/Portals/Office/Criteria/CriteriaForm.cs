using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Growr.Actors.Identity.Schemas;
using Growr.Actors.Projects;
using Growr.Features.Projects;

namespace Growr.Web.Portals.Office;

/// <summary>
/// Criteria as the fields of a form. What was written through the API and has no field is listed beside them, and
/// <see cref="CriteriaEdit"/> keeps it.
/// </summary>
internal sealed class CriteriaForm
{
    public CriteriaForm(string json)
    {
        (Json, Root) = (json, JsonNode.Parse(json)!.AsObject());
        Parts = Root["rule"]!["and"] is JsonArray parts ? [.. parts]
            : JsonNode.DeepEquals(Root["rule"], Always) ? [] : [Root["rule"]];
        foreach (var wanted in Root["credentials"]!.AsArray())
            if (KindOf(wanted!) is { } kind && Ids.TryAdd(kind, $"{wanted!["id"]}"))
                Read(kind, wanted);
        Values[DebtsField] = (bool?)Root[DebtsField] == true ? UsualCheck.Yes : null;
        foreach (var kind in Kinds.Except(Ids.Keys))
        {
            Values[IssuerField(kind)] = nameof(IssuerLevel.Self);
            foreach (var check in ChecksOf(kind)) Values[check.Name] = check.Default;
        }
    }

    /// <summary>The two that most projects ask for come first.</summary>
    public static IReadOnlyList<string> Kinds { get; } =
        [.. ((string[])["kyc", "community-membership"]).Union(CredentialCategory.All.Select(one => one.Name))];

    public static JsonNode Always => JsonNode.Parse("""{"==":[1,1]}""")!;

    public string Json { get; }

    public JsonObject Root { get; }

    /// <summary>The parts of the rule, which must all hold.</summary>
    public List<JsonNode?> Parts { get; }

    /// <summary>What the fields begin with, by their names.</summary>
    public Dictionary<string, string?> Values { get; } = [];

    /// <summary>The IDs of the credentials that have fields, by their kinds.</summary>
    public Dictionary<string, string> Ids { get; } = [];

    /// <summary>The parts that have fields, by their places.</summary>
    public Dictionary<int, UsualCheck> Checks { get; } = [];

    public IEnumerable<JsonNode?> OtherParts => Parts.Where((_, place) => !Checks.ContainsKey(place));

    /// <summary>False if the share of the income is that of a credential without fields, or no whole percent.</summary>
    public bool HasShareField => Root["affordability"] is null || Values.ContainsKey(ShareField);

    /// <summary>Criteria that ask for some kinds of credentials, with the checks that are usual for them.</summary>
    public static string Asking(params string[] kinds)
    {
        var none = new CriteriaForm("""{"version":0,"credentials":[],"rule":{"==":[1,1]}}""");
        return new CriteriaEdit(none, name => kinds.Contains(name) ? UsualCheck.Yes : none.ValueOf(name)).Write();
    }

    public static IEnumerable<UsualCheck> ChecksOf(string kind) => UsualCheck.All.Where(one => one.Category == kind);

    public static string IssuerField(string kind) => $"{kind}-issuer";

    public static string DaysField(string kind) => $"{kind}-days";

    /// <summary>Named by its content, so that a form that is sent again does not remove the next one.</summary>
    public static string RemoveField(JsonNode? part) =>
        $"remove-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{part}")))[..12]}";

    public string? ValueOf(string name) => Values.GetValueOrDefault(name);

    private string? KindOf(JsonNode wanted) =>
        wanted["categories"] is JsonArray and [var only] && Kinds.Contains($"{only}") && wanted["vct"] is null
        && (bool?)wanted["multiple"] != true && Root["sets"] is not JsonArray { Count: > 0 }
            ? $"{only}"
            : null;

    private void Read(string kind, JsonNode wanted)
    {
        Values[kind] = UsualCheck.Yes;
        Values[DaysField(kind)] = wanted["maxAgeDays"]?.ToString();
        if (wanted["minIssuerLevel"] is { } level)
            Values[IssuerField(kind)] = $"{Enum.Parse<IssuerLevel>($"{level}", ignoreCase: true)}";
        foreach (var check in ChecksOf(kind))
            if (Parts.FindIndex(part => check.ValueIn(part, Ids[kind]) is not null) is >= 0 and var place)
                (Checks[place], Values[check.Name]) = (check, check.ValueIn(Parts[place], Ids[kind]));
        if (Root["affordability"] is { } terms && $"{terms["credential"]}" == Ids[kind]
            && decimal.Parse($"{terms["maxShare"]}", CultureInfo.InvariantCulture) * 100 is var share
            && share is >= 1 and <= 100 && decimal.IsInteger(share))
            Values[ShareField] = $"{(int)share}";
    }

    public const string ShareField = "incomeShare", DebtsField = "debtsElsewhere", Income = "financial-data";
}
