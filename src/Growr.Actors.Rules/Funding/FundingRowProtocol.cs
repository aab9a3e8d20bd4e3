using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Funding;

/// <summary>A movement of capital, as the project's funding book contains it.</summary>
public sealed record FundingRow
{
    /// <summary>Key of the entry.</summary>
    public required FundingKey Key { get; init; }

    /// <summary>Whether capital came in or went back.</summary>
    public required FundingDirection PaymentType { get; init; }

    /// <summary>The amount, always above zero.</summary>
    public required Money Amount { get; init; }

    /// <summary>Whether it is principal, yield or a donation.</summary>
    public required FundingKind Kind { get; init; }

    /// <summary>ID of the source that the money came through; null if it is not known.</summary>
    public string? FundingId { get; init; }

    /// <summary>Kind of this source; null if the source is not known.</summary>
    public FundingType? FundingType { get; init; }

    /// <summary>The network over which the money was sent.</summary>
    public FundingNetwork FundingNetwork { get; init; } = FundingNetwork.Bank;

    /// <summary>Whether it is junior or senior capital; null until it has a source.</summary>
    public Tranche? Tranche { get; init; }

    /// <summary>
    /// ID of the investor's account, or the organization's own reference for the investor; null if none was given.
    /// </summary>
    public string? InvestorRef { get; init; }

    /// <summary>ID of the investment intent that it belongs to; null if there is none.</summary>
    public string? IntentId { get; init; }

    /// <summary>
    /// Reference of the bank transfer, or the transaction; null if there is none. Each can be used once per network.
    /// </summary>
    public string? Proof { get; init; }

    /// <summary>The day from which the money counts.</summary>
    public required DateOnly ValueDate { get; init; }

    /// <summary>Key of the entry that this one takes back; null if it takes none back.</summary>
    public FundingKey? Reverts { get; init; }

    /// <summary>
    /// SHA-256 of the contract with the investor, in lower-case hex; null if there is none. The receipt contains it.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public string? ContractHash { get; init; }

    /// <summary>
    /// The day from which capital earns, if it waited as unmatched or is dated before its contract was signed.
    /// Null for other entries.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? AssignedOn { get; init; }

    /// <summary>True if the organization took it out of the principal of imported loans, or of its yield.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool OfImportedLoans { get; init; }

    /// <summary>True if two admins entered it although the repayment plan has another order.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsOutOfOrder { get; init; }

    /// <summary>What the node saw arrive on a chain or by Lightning; null for other money.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TokenValue? Token { get; init; }

    /// <summary>True for junior capital that shares only the profit and loss of its time in the project.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool SharesByTime { get; init; }

    /// <summary>For money by bank: the number of its account. Null for the first one, 1020.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BankAccount { get; init; }

    /// <summary>The part of `amount` that was kept back for the tax authority; null if none was.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? WithheldTax { get; init; }
}
