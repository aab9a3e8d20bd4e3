using Growr.Actors.Funding;

namespace Growr.Features.Funding;

/// <summary>Money that arrived, as the bank's statement shows it.</summary>
internal sealed record IncomingFunding
{
    /// <summary>ID of the project's source that it came through; leave it out if you do not know.</summary>
    public string? SourceId { get; init; }

    /// <summary>The amount, more than zero, in the project's currency.</summary>
    public required Money Amount { get; init; }

    /// <summary>What the money is; by default PRINCIPAL.</summary>
    public FundingKind Kind { get; init; }

    /// <summary>
    /// Who paid: ID of an investor's account here, who can then see the entry, or a reference of your own. It is never
    /// published. You can leave it out with `intentId`.
    /// </summary>
    public string? InvestorRef { get; init; }

    /// <summary>ID of the intent that it fulfils.</summary>
    public string? IntentId { get; init; }

    /// <summary>The bank's reference.</summary>
    public required string Proof { get; init; }

    /// <summary>The day from which the money counts.</summary>
    public required DateOnly ValueDate { get; init; }

    /// <summary>True if money that the node has seen in a wallet only looks like this payment.</summary>
    public bool IsSeparate { get; init; }

    /// <summary>
    /// True if other money by bank rightly has this reference, as when one transfer brings capital for two projects.
    /// The same amount on the same day is still refused for one project and source.
    /// </summary>
    public bool ReusesReference { get; init; }

    /// <summary>For money by bank: the number of its account. It is needed if several are open.</summary>
    public int? BankAccount { get; init; }

    public override string ToString() => "money that came in";
}

/// <summary>Money that was paid back.</summary>
internal sealed record OutgoingFunding
{
    /// <summary>ID of the project's source that it goes back through.</summary>
    public required string SourceId { get; init; }

    /// <summary>The amount, more than zero, in the project's currency.</summary>
    public required Money Amount { get; init; }

    /// <summary>What the money is; by default PRINCIPAL.</summary>
    public FundingKind Kind { get; init; }

    /// <summary>ID of the intent that is repaid.</summary>
    public string? IntentId { get; init; }

    /// <summary>The bank's reference.</summary>
    public string? Proof { get; init; }

    /// <summary>The day from which the money counts.</summary>
    public required DateOnly ValueDate { get; init; }

    /// <summary>
    /// True if the organization takes out principal that came back from imported loans, or its yield. Give a JUNIOR
    /// source and no intent.
    /// </summary>
    public bool OfImportedLoans { get; init; }

    /// <summary>
    /// Tax that was kept back from yield. The investor is credited with all of `amount`, and the transfer is the rest.
    /// </summary>
    public Money? WithheldTax { get; init; }

    /// <summary>
    /// True if other money by bank rightly has this reference, as when one transfer repays two sources. Yield and
    /// principal of one source, intent and day share their reference without it.
    /// </summary>
    public bool ReusesReference { get; init; }

    /// <summary>For money by bank: the number of its account. It is needed if several are open.</summary>
    public int? BankAccount { get; init; }

    /// <summary>The same with its bank account as entries store it.</summary>
    /// <exception cref="RefusedError">VALIDATION, NOT_FOUND.</exception>
    internal async Task<OutgoingFunding> PlacedAsync(Call call, FundingView account) =>
        this with { BankAccount = await call.BankAccountAsync(BankAccount, account, SourceId) };

    internal FundingRow AsRow(FundingKey key) => new()
    {
        Key = key,
        PaymentType = FundingDirection.Outgoing,
        Amount = Amount,
        Kind = Kind,
        FundingId = SourceId,
        IntentId = IntentId,
        Proof = Proof,
        ValueDate = ValueDate,
        OfImportedLoans = OfImportedLoans,
        WithheldTax = WithheldTax,
        BankAccount = BankAccount,
    };

    public override string ToString() => "money that went back";
}
