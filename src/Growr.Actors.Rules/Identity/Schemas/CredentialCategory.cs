using System.Collections.Immutable;
using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Growr.Actors.Identity.Schemas;

/// <summary>A kind of credential: what it is called, which claims it has and how long it usually holds.</summary>
public sealed class CredentialCategory
{
    private readonly ClaimSchema _schema;
    private readonly string[] _telling;

    private CredentialCategory(string name, int validityMonths, string[] telling, ClaimSchema schema) =>
        (Name, Vct, ValidityMonths, _telling, _schema) = (name, VctOf(name), validityMonths, telling, schema);

    public string Name { get; }

    /// <summary>The type claim (vct) of its credentials.</summary>
    public string Vct { get; }

    /// <summary>Months from issuing to expiry when nothing else is asked.</summary>
    public int ValidityMonths { get; }

    public static ImmutableArray<CredentialCategory> All => Loaded.Value;

    /// <summary>Only the node issues it, from the guarantees that it keeps.</summary>
    public const string GuaranteeHistory = "guarantee-history";

    /// <summary>The nine that an office can offer and issue. All releases know them.</summary>
    public static IEnumerable<CredentialCategory> Offered => All.Where(category => category.Name != GuaranteeHistory);

    public static string VctOf(string category) => $"urn:growr:credential:{category}:1";

    /// <summary>What somebody reads who named a category that does not exist.</summary>
    public static string Unknown(string name) =>
        $"{Common.TypedText.Quoted(name)} is not a category of credentials. Use one such as kyc or "
            + "community-membership.";

    public static CredentialCategory? Named(string name) => All.FirstOrDefault(category => category.Name == name);

    public static CredentialCategory? OfType(string? vct) => All.FirstOrDefault(category => category.Vct == vct);

    public bool Knows(string claim) => _schema.Knows(claim);

    /// <summary>The definition that one of its fields follows, such as money, country or digest.</summary>
    public string? FormatOf(string field) => _schema.FormatOf(field);

    /// <summary>Every claim it may have, by name.</summary>
    public ImmutableArray<string> Claims => [.. _schema.Names.Order(StringComparer.Ordinal)];

    /// <summary>Those that must be there when it is issued.</summary>
    public ImmutableArray<string> RequiredClaims => [.. _schema.RequiredNames.Order(StringComparer.Ordinal)];

    /// <summary>The same as a form.</summary>
    public ImmutableArray<ClaimField> Fields => [.. _schema.Fields()];

    /// <summary>
    /// What a credential is about besides its person: which endorser, which business, which asset. Of two about the same the newer one counts. Null when it does not say.
    /// </summary>
    public string? SubjectOf(JsonObject claims) => _telling.All(claims.ContainsKey) ? string.Join('\0', _telling.Select(name => claims[name]!.ToJsonString())) : null;

    /// <summary>The claims that <see cref="SubjectOf"/> reads.</summary>
    public IReadOnlyList<string> SubjectClaims => _telling;

    /// <summary>What keeps claims from being issued: paths by names of the schema; empty when all is well.</summary>
    public ImmutableArray<string> FaultsOfComplete(JsonElement claims) => [.. _schema.FaultsOf(claims, isComplete: true)];

    /// <summary>The same for claims shown, of which any may be left out.</summary>
    public ImmutableArray<string> FaultsOfShown(JsonElement claims) => [.. _schema.FaultsOf(claims, isComplete: false)];

    private static ImmutableArray<CredentialCategory> LoadAll()
    {
        var definitions = Read("definitions").GetProperty("$defs");
        return [.. Kinds.Select(row => new CredentialCategory(row.Name, row.Months, row.Telling, ClaimSchema.Load(Read(row.Name), definitions)))];
    }

    private static JsonElement Read(string name)
    {
        using var stream = typeof(CredentialCategory).Assembly.GetManifestResourceStream($"Schemas/{name}.json")
            ?? throw new UnreachableException($"Schema {name} is not embedded.");
        using var document = JsonDocument.Parse(stream);
        return document.RootElement.Clone();
    }

    // How long each holds, and by which claims two of one person are told apart.
    private static readonly (string Name, int Months, string[] Telling)[] Kinds =
    [
        ("kyc", 24, []), ("financial-data", 6, ["provider_type"]), ("savings-history", 6, ["currency"]), ("credit-history", 12, ["source"]), ("business-activity", 12, ["sector", "started_on"]),
        ("ownership", 24, ["asset_type", "asset_digest"]), ("community-membership", 12, ["organization_did"]), ("social-endorsement", 12, ["endorser_did"]), ("financial-health", 36, ["program"]),
        (GuaranteeHistory, 12, []),
    ];

    private static readonly Lazy<ImmutableArray<CredentialCategory>> Loaded = new(LoadAll);
}
