using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Statements;

namespace Growr.Actors.Tenancy;

/// <summary>Kind of organization.</summary>
[JsonConverter(typeof(CodeEnumConverter<OrganizationKind>))]
public enum OrganizationKind
{
    /// <summary>A cooperative.</summary>
    Cooperative,

    /// <summary>An association of people with the same trade.</summary>
    Guild,

    /// <summary>A community with its own currency.</summary>
    CircularEconomy,

    /// <summary>A telephone company.</summary>
    Telco,

    /// <summary>A shop or a chain of shops.</summary>
    Retailer,

    /// <summary>A platform for short jobs.</summary>
    GigPlatform,

    /// <summary>A provider of wallets.</summary>
    Wallet,

    /// <summary>A financial technology company.</summary>
    Fintech,

    /// <summary>A fund, which invests in projects of other nodes and does not lend; see `isFund`.</summary>
    Investor,

    /// <summary>Something else.</summary>
    Other,
}

/// <summary>Whether an organization can work, is suspended or has moved.</summary>
[JsonConverter(typeof(CodeEnumConverter<OrganizationStatus>))]
public enum OrganizationStatus
{
    /// <summary>It can work.</summary>
    Active,

    /// <summary>It is suspended, and only repayments are possible.</summary>
    Suspended,

    /// <summary>It goes on at another node, and this one refuses its requests.</summary>
    Moved,
}

/// <summary>Who runs lending on this node: one tenant.</summary>
public sealed record Organization
{
    public required TenantId Id { get; init; }

    /// <summary>Unique on the node, at most 120 characters.</summary>
    public required string Name { get; init; }
    public required string LegalName { get; init; }
    public required OrganizationKind Kind { get; init; }

    /// <summary>ISO 3166-1 alpha-2.</summary>
    public required string Country { get; init; }

    /// <summary>IANA name; schedules and the business date live in it.</summary>
    public required string TimeZone { get; init; }
    public required string Locale { get; init; }
    public required Currency Currency { get; init; }
    public OrganizationStatus Status { get; init; }

    /// <summary>Why it is suspended, or was let go on; null when it never was.</summary>
    public string? StatusReason { get; init; }

    /// <summary>Null unless its status is <see cref="OrganizationStatus.Moved"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OrganizationMove? Move { get; init; }

    /// <summary>Null if no operator has ever asked for it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public GoingBack? GoingBack { get; init; }

    /// <summary>
    /// When it came to this node from a copy; null if it was founded here. Going back to a backup does not change it.
    /// </summary>
    [JsonPropertyName("arrivedAt"), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? MovedAt { get; init; }

    /// <summary>
    /// Whether it is there to try things out: without real money or public books, and on a day that its admin moves.
    /// It stays what it was made as.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSandbox { get; init; }

    /// <summary>
    /// Whether it invests on other nodes and does not lend. It stays what it was made as. The kind alone does not
    /// tell, because earlier releases let an organization of any kind lend.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsFund { get; init; }

    /// <summary>False if it shares the node's keys, as one from before release 1.4.0 does until it moves.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasOwnKeys { get; init; }

    /// <summary>Its number in a register of companies; null if none was given.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RegistrationNumber { get; init; }

    /// <summary>What it asks its borrowers about themselves; null for nothing.</summary>
    public ProfileForm? ProfileForm { get; init; }

    /// <summary>Null until an admin has set them.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FileRules? FileRules { get; init; }

    /// <summary>When its borrowers can pay; null for every day.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public WorkingDays? WorkingDays { get; init; }

    /// <summary>Where borrowers and investors ask questions and complain; null where nothing was given.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? HelpContact { get; init; }

    /// <summary>What it publishes about itself; null until an admin has entered something.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PublicProfile? PublicProfile { get; init; }

    /// <summary>The highest effective yearly rate of a new loan; null for no cap.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RateE4? YearlyRateMax { get; init; }

    /// <summary>The cash above which an agent gets no new collection sheet; null while sheets are off.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? AgentCashMax { get; init; }

    /// <summary>The languages in which borrowers get their agreements; null for English only.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? AgreementLanguages { get; init; }

    /// <summary>Until when whoever runs the node may look at its people, to help them; null for never.</summary>
    public DateTimeOffset? SupportUntil { get; init; }

    /// <summary>How its banks and providers write their statements, as far as it had to say so; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<StatementLayout>? StatementLayouts { get; init; }

    /// <summary>This and the next two are a <see cref="NamedList"/> each; null while it is empty.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<NamedItem>? BankAccounts { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<NamedItem>? Branches { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<NamedItem>? Purposes { get; init; }

    /// <summary>How much of the node it may use; null for no limits.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Quota? Quota { get; init; }

    /// <summary>
    /// What tells its books from those that it gave up, each time a loss was accepted; oldest first. Null while it has
    /// its first books.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? BookEditions { get; init; }

    /// <summary>The public books of its earlier editions, oldest first.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<ClosedBook>? ClosedBooks { get; init; }

    /// <summary>Why its books were last closed, as its operator has told the network.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RestartReason { get; init; }

    /// <summary>It is always written, because its absence marks an organization of 1.x under BASIC.</summary>
    public ApprovalPolicy ApprovalPolicy { get; init; }

    /// <summary>True if the upgrade has made it STRICT while it lacked two separate admins.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool MayChooseSole { get; init; }

    /// <summary>Null while one admin decides on every loan.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CreditCommittee? Committee { get; init; }

    /// <summary>When the approval policy was last relaxed; null if it never was.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? PolicyRelaxedAt { get; init; }

    /// <summary>At most one about the policy, and one about each admin; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<PolicyRequest>? PolicyRequests { get; init; }

    /// <summary>The edition that is written; null for the first one.</summary>
    [JsonIgnore]
    public string? BookEdition => BookEditions?[^1];

    /// <summary>1 when it is made, one more with each change.</summary>
    public long Version { get; init; } = 1;

    /// <summary>Commands that changed it lately, so that a repeat changes nothing.</summary>
    public ImmutableArray<DoneCommand> Done { get; init; } = [];

    /// <summary>
    /// Its name in lists and in the log, where a sandbox must not be taken for a real organization, and a name that an
    /// earlier release has taken must not begin a line.
    /// </summary>
    [JsonIgnore]
    public string Label => TypedText.OneLine(Name) + (IsSandbox ? " (sandbox)" : "");

    public Organization Arrived(DateTimeOffset now) => this with
    {
        Status = OrganizationStatus.Active,
        StatusReason = null,
        Move = null,
        GoingBack = null,
        MovedAt = now,
    };
}

/// <summary>A command that was carried out.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Digest">Of its content, SHA-256 in lower hex: tells a repeat from a reuse of the id.</param>
/// <param name="At">When.</param>
public sealed record DoneCommand(CommandId Id, string Digest, DateTimeOffset At);
