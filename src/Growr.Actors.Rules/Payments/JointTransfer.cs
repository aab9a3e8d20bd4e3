using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Payments;

/// <summary>One transfer for several loans. Its parts are payments that share its reference.</summary>
/// <param name="Proof">Its reference at the bank or provider.</param>
/// <param name="Rail">How the money was sent.</param>
/// <param name="IsIncoming">True for repayments, false for money to borrowers.</param>
/// <param name="On">The value date of all parts.</param>
/// <param name="Total">The amount of the whole transfer.</param>
/// <param name="Parts">Its parts, also those that have bounced, but not those that were entered wrongly.</param>
public sealed record JointTransfer(
    string Proof, PaymentRail Rail, bool IsIncoming, DateOnly On, Money Total, ImmutableArray<TransferPart> Parts)
{
    // Parts are ordinary payments, and so are both halves of a top-up, so funds and ledger need no rules for them.

    /// <summary>True if the total is the amount that a provider has reported.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsReported { get; init; }

    /// <summary>For money by bank: the number of its account. Null for the first one, 1020.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? BankAccount { get; init; }

    /// <summary>What the cash book holds of it for others; null if it holds nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? Held { get; init; }

    /// <summary>The rest that went back when a part bounced. `total` no longer includes it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BouncedRest? Bounced { get; init; }

    /// <summary>What is neither a part nor `held`. It is below zero if a provider has reported less.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWriting)]
    public Money Rest => Parts.Aggregate(Total - Held ?? Total, (rest, part) => rest - part.Amount);

    /// <summary>The same, with what some entries of the cash book hold of it.</summary>
    public JointTransfer Less(IEnumerable<CashEntry> entries) => this with
    {
        Held = entries.Select(entry => entry.Facts).Where(Includes)
            .Aggregate((Money?)null, (sum, facts) => sum + facts.Amount ?? facts.Amount),
    };

    /// <summary>Whether an entry of the cash book holds some of its money.</summary>
    public bool Includes(CashFacts facts) => IsIncoming && facts.IsOfTransfer && facts.Account == Rail && facts.On == On
        && facts.Amount.Currency == Total.Currency && Reference.IsSame(facts.Reference, Proof);

    /// <summary>Why an amount cannot be taken from its rest.</summary>
    public Refusal? RestFault(Money amount) => amount.Currency != Total.Currency || amount > Rest
        ? Refuse(Codes.Duplicate, $"Only {Rest} of this transfer is left. Check its other parts.")
        : null;

    /// <summary>Why money in a bank account cannot be some of it.</summary>
    public Refusal? AccountFault(int? bankAccount) => bankAccount == BankAccount
        ? null
        : Refusal.Invalid("bankAccount", "This reference belongs to a transfer in another of your bank accounts.");

    /// <summary>Why an amount cannot be a part of a total; null also if there is no total.</summary>
    public static Refusal? TotalFault(Money? total, Money amount) =>
        total is { } whole && (whole.Currency != amount.Currency || whole < amount)
            ? Refusal.Invalid("transferTotal",
                $"A transfer of {whole} cannot contain {amount}. Check both amounts on the statement.")
            : null;

    /// <summary>Why it cannot take the one part of a claim.</summary>
    internal Refusal? FaultOf(JointTransfer claim)
    {
        var part = claim.Parts.Single();
        if (claim.IsIncoming != IsIncoming || !Reference.IsSame(claim.Proof, Proof))
            return Payments.Proof.Used;
        if (claim.Total != Total || claim.On != On)
            return Refuse(Codes.Duplicate, $"This reference belongs to a transfer of {Total} on "
                + $"{ValueDate.Text(On)}. Give that total and that day for each of its parts.");
        if (Parts.Any(other => other.LoanKey == part.LoanKey))
            return Refuse(Codes.Duplicate, "This loan already has a part of this transfer. To change it, reverse it "
                + "as entered wrongly.");
        return AccountFault(claim.BankAccount) ?? RestFault(part.Amount);
    }

    /// <summary>Whether the holder of a proof is one of its parts.</summary>
    public bool Has(string holder) => Parts.Any(part => part.Is(holder));

    /// <summary>Without a day, any transfer is meant.</summary>
    public bool IsOn(DateOnly? day) => day is null || day == On;

    internal JointTransfer After(ProofEvents.TotalSet set) => this with
    {
        Total = set.Total,
        IsReported = set.Meta.By == ActorId.System,
        Bounced = set.BouncedOn is { } day ? new((Total + Bounced?.Amount ?? Total) - set.Total, day) : Bounced,
    };

    /// <returns>Null once its last part is gone.</returns>
    internal JointTransfer? Without(string holder) =>
        Parts.RemoveAll(part => part.Is(holder)) is [_, ..] left ? this with { Parts = left } : null;
}

/// <summary>The undivided money of a transfer that has bounced.</summary>
/// <param name="Amount">The amount.</param>
/// <param name="On">The day on which it went back.</param>
public sealed record BouncedRest(Money Amount, DateOnly On);

/// <summary>What one loan has of a transfer.</summary>
/// <param name="PaymentKey">Key of the payment.</param>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Amount">Its share of the transfer.</param>
public sealed record TransferPart(PaymentKey PaymentKey, LoanKey LoanKey, Money Amount)
{
    // Each new part is compared with all others, so the first test makes no string.
    internal bool Is(string holder) => holder.EndsWith(PaymentKey.Value, StringComparison.Ordinal)
        && holder.EndsWith($"/{EntityKinds.Payments}/{PaymentKey}", StringComparison.Ordinal);
}
