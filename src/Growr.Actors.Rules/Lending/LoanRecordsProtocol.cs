using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Payments;

namespace Growr.Actors.Lending;

/// <summary>A repayment of a loan.</summary>
/// <param name="PaymentKey">Key of the payment.</param>
/// <param name="Amount">The amount, always above zero.</param>
/// <param name="On">The day from which the money counts.</param>
/// <param name="IsReversed">True if the payment was taken back.</param>
/// <param name="IsRecovery">True if the money came after the loan was written off.</param>
public sealed record LoanPayment(PaymentKey PaymentKey, Money Amount, DateOnly On, bool IsReversed, bool IsRecovery)
{
    /// <summary>True if it was kept back from a top-up. It does not count as collected.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsRefinanced { get; init; }

    /// <summary>The fee that was charged because it has bounced; null if none was.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Money? BounceFee { get; init; }

    /// <summary>Number of the guarantee whose guarantor has paid it; null for the borrower's money.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }
}

/// <summary>A delivery that a loan pays for.</summary>
/// <param name="Key">Key of the delivery.</param>
/// <param name="Service">What was delivered, up to 60 characters.</param>
/// <param name="Quantity">How many were delivered.</param>
/// <param name="Agent">ID of the person who entered the delivery.</param>
/// <param name="EvidenceHash">SHA-256 of a photo or delivery note, in lower-case hex; null if there is none.</param>
/// <param name="Status">Whether the borrower has confirmed it. It can stay WAITING for up to a day after the code has
/// expired.</param>
/// <param name="RequestedAt">When the borrower was asked to confirm it.</param>
/// <param name="CodeExpiresAt">When the borrower's code expires.</param>
/// <param name="WrongCodes">How many wrong codes were entered. After three the code no longer works.</param>
/// <param name="Method">Who entered the code; null until it is confirmed.</param>
/// <param name="ProvidedAt">When the borrower confirmed it; null before that.</param>
public sealed record LoanService(
    ServiceKey Key, string Service, int Quantity, ActorId Agent, string? EvidenceHash, ServiceStatus Status,
    DateTimeOffset RequestedAt, DateTimeOffset CodeExpiresAt, int WrongCodes, ServiceConfirmation? Method = null,
    DateTimeOffset? ProvidedAt = null);

/// <summary>Money that was paid back to a borrower.</summary>
/// <param name="PaymentKey">Key of the payment.</param>
/// <param name="Direction">What the money was: CASHBACK, DEPOSIT_RETURN or REFUND.</param>
/// <param name="Amount">The amount, always above zero.</param>
/// <param name="On">The day from which the money counts.</param>
/// <param name="IsReversed">True if the payment was taken back.</param>
public sealed record LoanReturn(
    PaymentKey PaymentKey, PaymentDirection Direction, Money Amount, DateOnly On, bool IsReversed)
{
    /// <summary>Number of the guarantee whose guarantor has got it; null for the borrower.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public int? Guarantee { get; init; }
}

/// <summary>A borrower's signature under a loan agreement.</summary>
/// <param name="ContractHash">SHA-256 of the agreement that was signed, in lower-case hex.</param>
/// <param name="Method">What it was signed with.</param>
/// <param name="At">When it was signed.</param>
public sealed record LoanSignature(string ContractHash, SignatureMethod Method, DateTimeOffset At);

/// <summary>The payout of a loan.</summary>
/// <param name="PaymentKey">Key of the payment.</param>
/// <param name="To">How and to whom the money was sent.</param>
/// <param name="Amount">The amount that was paid out.</param>
/// <param name="On">The day from which the money counts.</param>
/// <param name="At">When it was confirmed.</param>
public sealed record LoanPayout(PaymentKey PaymentKey, PayoutTo To, Money Amount, DateOnly On, DateTimeOffset At);

/// <summary>A change of a loan that a second person must confirm.</summary>
/// <param name="Number">Number of the proposal, from 1, to send with `confirmLoanChange`.</param>
/// <param name="By">ID of the person who proposed it.</param>
/// <param name="Reason">The reason in words.</param>
/// <param name="Terms">Terms of the new plan; null for a write-off or a correction.</param>
/// <param name="Duration">Number of instalments in the new plan; 0 for a write-off or a correction.</param>
public sealed record LoanProposal(int Number, ActorId By, string Reason, LoanTerms? Terms, int Duration)
{
    /// <summary>
    /// How the due dates of the new plan were chosen; null if they simply follow one period after another.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DueDates? DueDates { get; init; }

    /// <summary>What is to be put right; null for a new plan or a write-off.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public LoanCorrection? Correction { get; init; }

    /// <summary>True for the write-off of a known loss, which does not wait for `writeOffAfterDays`.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsEarly { get; init; }

    /// <summary>The day from which a write-off counts; null for the day of its confirmation.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? ValueDate { get; init; }

    /// <summary>Numbers of the guarantees that end when the new plan begins; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public ImmutableArray<int>? Released { get; init; }
}
