using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Marketplace.Investing;

/// <summary>Everything between one investor and one project, signed by the organization.</summary>
public sealed record Statement
{
    public const string Type = "growr-statement+jwt";

    /// <summary>It has room for the most notes of an investment, each with its entry.</summary>
    public const int CharsMax = 8 * 1024 * 1024;

    [JsonPropertyName("iss")] public required string Organization { get; init; }

    [JsonPropertyName("aud")] public required string Investor { get; init; }

    [JsonPropertyName("iat")] public required long IssuedAtSeconds { get; init; }

    /// <summary>The version of the intents' entity. Entries can change while it stays.</summary>
    public required long Version { get; init; }

    /// <summary>The project in the form of its public row. Only key, name and currency are checked.</summary>
    public required JsonElement Project { get; init; }

    /// <summary>There is at least one, and the oldest comes first.</summary>
    public required IReadOnlyList<StatedIntent> Intents { get; init; }

    public IReadOnlyList<StatedEntry> Entries { get; init; } = [];

    /// <summary>Null until money has arrived, and from programs that do not state it.</summary>
    public StatedReturns? Returns { get; init; }

    /// <summary>Null unless the investor's capital is in the project, and from programs that do not state it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StatedRisk? Risk { get; init; }

    /// <summary>What new loans need; null for nothing. The public row of the project does not have it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    [JsonConverter(typeof(PeerJson.NullIfMalformed<RequiredSecurity>))]
    public RequiredSecurity? Security { get; init; }

    /// <summary>Null unless the project has senior terms.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public SeniorTerms? Terms { get; init; }

    /// <summary>Null without terms, and unless the investor is invited or has capital in the project.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StatedHealth? Health { get; init; }

    /// <summary>How the lender approves its decisions; null for BASIC, from a node before release 2.0.0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LenderApprovals? Approvals { get; init; }

    /// <summary>The investor's signed calls about payments and refunds, oldest first; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Notes { get; init; }

    /// <summary>Of the contact that the lender has for the investor; null without one, and before release 2.1.0.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ContactHash { get; init; }

    /// <summary>The actions that the lender takes beyond those of release 1.2.0. Unknown names are ignored.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Actions { get; init; }

    [JsonIgnore] public DateTimeOffset IssuedAt => DateTimeOffset.FromUnixTimeSeconds(IssuedAtSeconds);

    [JsonIgnore] public ProjectKey ProjectKey => new(Project.Text("key")!);

    [JsonIgnore] public string ProjectName => TypedText.OneLine(Project.Text("name")!);

    [JsonIgnore] public Currency Currency => Currency.Parse(Project.Text("currency")!);

    /// <summary>Whether the investor may send this action. A lender refuses one that it does not know.</summary>
    public bool Takes(InvestAction action) =>
        action <= InvestCall.LastOfEveryLender || Actions?.Contains(InvestCall.NameOf(action)) == true;

    public string Sign(ISigner signer) => SignedForm.Sign(Type, this, signer);

    /// <summary>
    /// Reads a genuine statement whose amounts can be added up. The reader compares organization and investor.
    /// </summary>
    public static bool TryRead(string text, [NotNullWhen(true)] out Statement? statement)
    {
        statement = SignedForm.TryRead<Statement>(text, Type, CharsMax, out var read) && read.IsWellFormed()
            ? read
            : null;
        return statement is not null;
    }

    public static Statement ReadStored(string text) => SignedForm.ReadStored<Statement>(text);

    /// <summary>Whether another one differs only in what time alone changes.</summary>
    public bool SaysTheSameAs(Statement other) => JsonElement.DeepEquals(Timeless(), other.Timeless());

    public override string ToString() => $"statement {Version}";

    private JsonElement Timeless() => JsonSerializer.SerializeToElement<object?[]>(
        [
            this with { IssuedAtSeconds = 0, Returns = null, Risk = null, Health = null }, Returns?.PaidOutOfOrder(),
            Returns?.Lost.IsPositive, Returns?.CostDebt() is not null, Risk?.AtRiskPercent,
            Health is null ? null : Health with { Cash = Health.SeniorPrincipal, Overdraft = null },
        ],
        PeerJson.Options);

    private bool IsWellFormed() =>
        IssuedAtSeconds is >= 0 and < SecondsMax && Version is >= 0 and < 1L << 53
        && Ids.IsValid(Project.Text("key")) && Project.Text("name") is { Length: <= TextCharsMax }
        && Currency.TryParse(Project.Text("currency"), out var currency)
        && Intents.Count > 0 && Intents.DistinctBy(intent => intent.Id).Count() == Intents.Count
        && Entries.DistinctBy(entry => entry.Key).Count() == Entries.Count
        && Intents.All(IsWellFormed) && Entries.All(IsWellFormed) && (Returns is null || IsWellFormed(Returns))
        && (Approvals is null || IsWellFormed(Approvals)) && Risk?.AtRiskPercent is not (< 0 or > 100)
        && Terms?.Fault() is null && (Health is null || IsWellFormed(Health)) && ContactHash?.Length is null or 64
        && Amounts().All(amount => amount.Currency == currency && !amount.IsNegative)
        && Amounts().Sum(amount => (decimal)amount.MinorUnits) <= MinorUnitsMax;

    private static bool IsWellFormed(StatedIntent intent) =>
        Enum.IsDefined(intent.Status) && (intent.SourceId is null || Ids.IsValid(intent.SourceId))
        && (intent.ContractHash is not { } hash || (hash.Length == 64 && hash.All(char.IsAsciiHexDigitLower)))
        && (intent.PayTo is not { } to || (Enum.IsDefined(to.NetworkName)
            && AreShort(to.TokenName, to.Address, to.Bank?.Name, to.Bank?.Account, to.Bank?.CreditorReference)))
        && (intent.Quote is not { } quote || (IsWellFormed(quote.Token) && IsYear(quote.Until.Year)))
        && intent.Payments?.All(one => IsWellFormed(one.Token) && Enum.IsDefined(one.State) && AreShort(one.Proof))
            != false
        && intent.Messages.All(message => AreShort(message.Text) && IsYear(message.At.Year));

    private static bool IsWellFormed(StatedHealth health) =>
        Enum.IsDefined(health.State) && health.Reasons.All(Enum.IsDefined) && health.AtRiskPercent is >= 0 and <= 100
        && IsYear(health.Since.Year) && IsYear((health.WaivedUntil ?? health.Since).Year);

    private static bool IsWellFormed(TokenAmount amount) =>
        amount is { Token.Length: <= 20, Units.Length: > 0 and <= 80, Digits: >= 0 and <= TokenAmount.DigitsMax }
        && amount.Units.All(char.IsAsciiDigit);

    private static bool IsWellFormed(LenderApprovals approvals) => Enum.IsDefined(approvals.Policy)
        && new[] { approvals.RelaxedAt, approvals.NoticeEndsAt }.All(at => at is null || IsYear(at.Value.Year));

    private static bool IsWellFormed(StatedEntry entry) =>
        Enum.IsDefined(entry.PaymentType) && Enum.IsDefined(entry.Kind) && Enum.IsDefined(entry.Status)
        && (entry.SourceId is null || Ids.IsValid(entry.SourceId)) && AreShort(entry.Proof);

    private static bool IsWellFormed(StatedReturns returns) =>
        IsYear(returns.On.Year) && IsYear(returns.ExpectedOn.Year)
        && !(returns.Impairment?.MinorUnits > returns.Owed.MinorUnits)
        && returns.PaidToOthers.All(payment => AreShort(payment.Reason));

    private IEnumerable<Money> Amounts() => Intents
        .SelectMany(intent => (Money?[])[intent.Amount, intent.Funded, intent.RepaidPrincipal, intent.RepaidYield])
        .Concat(Intents.Select(intent => intent.Quote?.Amount))
        .Concat([Returns?.Owed, Returns?.Lost, Returns?.OwedThen, Returns?.Impairment, Risk?.Provision, Risk?.Cash])
        .Concat([Health?.Cash, Health?.SeniorPrincipal, Health?.MissingCash, Health?.Overdraft, Returns?.Covered])
        .Append(Health?.Costs)
        .OfType<Money>()
        .Concat(Entries.Select(entry => entry.Amount))
        .Concat(Returns?.PaidToOthers.Select(payment => payment.Amount) ?? []);

    private static bool AreShort(params string?[] texts) => texts.All(text => text is not { Length: > TextCharsMax });

    // A reader can move such a time by zones and years.
    private static bool IsYear(int year) => year is > 1900 and < 3000;

    private const int TextCharsMax = 2048;
    private const long SecondsMax = 32_503_680_000;

    // Hundreds of such statements can be added without an overflow.
    private const long MinorUnitsMax = 10_000_000_000_000_000;
}
