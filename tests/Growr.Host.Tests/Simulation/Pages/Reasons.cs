using System.Globalization;
using System.Text.RegularExpressions;
using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Guarantees;
using Growr.Features.Investing;

namespace Growr.Host.Tests.Simulation;

/// <summary>The words of a task or a text message, and the present state of what they are about.</summary>
internal sealed partial record Claim(string Words)
{
    public LoanView Loan { get; init; } = null!;

    /// <summary>That of the guarantor whom the words name or reach.</summary>
    public GuaranteeShown Guarantee { get; init; } = null!;

    /// <summary>Those of the investor whom they name or reach.</summary>
    public List<IntentView> Intents { get; init; } = [];

    public List<PaymentView> Pending { get; init; } = [];

    public bool Names(Money amount) => Number().Matches(Words)
        .Any(number => decimal.Parse(number.Value, CultureInfo.InvariantCulture) == amount.Units());

    /// <summary>Whether the words name this amount, and it is not zero.</summary>
    public bool Asks(Money amount) => amount.IsPositive && Names(amount);

    [GeneratedRegex(@"\d[\d,]*(\.\d+)?")]
    private static partial Regex Number();
}

/// <summary>What must be true while some words are shown or sent. The first pattern that fits decides.</summary>
internal static class Reasons
{
    public static readonly (string Words, Func<Claim, bool> Holds)[] OfTasks =
    [
        (" asks for KES", claim => claim.Loan.Status == LoanStatus.Draft),
        ("cannot be paid out now", claim => claim.Loan is { Status: LoanStatus.Approved, Signature: not null }),
        ("Enter the payout to", claim => claim.Loan is { Status: LoanStatus.Approved, MisenteredPayout: not null }),
        ("^Enter the KES .* again$",
            claim => claim.Loan.Payments.Any(payment => payment.IsReversed && claim.Names(payment.Amount))),
        ("too much$|back for settling early", claim => claim.Asks(claim.Loan.OwnCredit())),
        ("A change to the loan", claim => claim.Loan.Proposal is not null),
        ("A payment of .* reversed", claim => claim.Loan.Payments.Any(payment => !payment.IsReversed)),
        ("A payment to .* reversed", claim => claim.Loan.Disbursement is not null),
        ("^(Payout|Repayment|Refund|Cash-back|Deposit)[^:]*: ", claim => claim.Pending.Count > 0),
        ("Hand back the collateral", claim => !claim.Loan.IsRunning()),
        ("Confirm the guarantee", claim => claim.Guarantee.Status == GuaranteeStatus.Unconfirmed),
        ("whether they give up", claim => claim.Asks(claim.Guarantee.Figures.Claim)),
        ("back to the guarantor", claim => claim.Asks(claim.Guarantee.Figures.Refund)),
        ("from the guarantor", claim => claim.Asks(claim.Guarantee.Figures.Due)),
        ("Their pledge covers", claim => claim.Guarantee.Status == GuaranteeStatus.Signed),
        ("The loan is paid out|on paper is now kept|in force again", IsLiable),
        ("is behind with the loan", IsBehind),
        ("is no longer asked to pay", claim => claim.Guarantee.Figures.Due.IsZero),
        ("is asked to pay", claim => claim.Guarantee.Figures.Due.IsPositive),
        ("new schedule waits", AwaitsGuarantor),
        ("The guarantee has ended", HasEnded),
        ("would like to invest", Any(intent => intent.Status == IntentStatus.Requested)),
        ("Sign the contract with", Any(intent => IsOpen(intent) && intent.Contracts[^1].OriginatorSignedAt is null)),
        ("repayments to another account", Any(IsOpen)),
        // An investor's note stands until it is taken back, also after the contract has ended.
        (" has sent KES|disputes an entry|that we have not entered", Any(intent => intent.Contracts.Length > 0)),
        ("Choose your amount", Any(intent => intent.Status == IntentStatus.Invited)),
        ("Read and sign", Any(intent => intent.Status == IntentStatus.Confirmed)),
        ("Send the money", Any(intent => IsOpen(intent) && intent.Contracts[^1].OriginatorSignedAt is not null
            && !(intent.Funded >= intent.Amount))),
    ];

    public static readonly (string Words, Func<Claim, bool> Holds)[] OfTexts =
    [
        // Receipts are sent whatever has followed, so that nobody can enter and reverse money in secret.
        (": received KES|a guarantor has paid|we have paid you back|for .* was taken back", _ => true),
        ("approved\\.|we offer|later payout costs",
            claim => claim.Loan is { Status: LoanStatus.Approved, Signature: null }),
        ("no loan now", claim => claim.Loan is null or { Status: LoanStatus.Cancelled }),
        ("paid out\\. First payment", claim => claim.Loan.IsRunning()),
        ("payout of your loan was taken back", claim => claim.Loan.Disbursement is null),
        ("new plan offered", claim => claim.Loan.PlanOffer is { } offer && claim.Names(offer.OutstandingAmount)),
        ("has a new plan", claim => claim.Loan.RescheduledCount > 0 && claim.Names(claim.Loan.OutstandingAmount)),
        ("taken back\\. To pay|was lowered|applies again", claim => claim.Names(claim.Loan.OutstandingAmount)),
        ("bounced payment", claim => claim.Asks(claim.Loan.NextDue!.Amount)),
        ("still owe your guarantors", claim => claim.Asks(claim.Loan.OwedToGuarantors())),
        ("fully repaid", claim => claim.Loan.OutstandingAmount.IsZero && claim.Loan.OwedToGuarantors().IsZero),
        ("asks you to guarantee", claim => claim.Guarantee.Status == GuaranteeStatus.Asked),
        ("by your pledge", claim => claim.Guarantee.Status == GuaranteeStatus.Signed),
        ("is paid out, and ends|on paper you guarantee|in force again", IsLiable),
        ("no longer asked to pay", claim => IsLiable(claim) && claim.Guarantee.Figures.Due.IsZero),
        ("nothing to pay now", claim => IsBehind(claim) && claim.Guarantee.Figures.Due.IsZero),
        ("We may ask you", claim => IsBehind(claim) && claim.Asks(claim.Guarantee.Figures.Overdue)),
        ("As guarantor, please pay", claim => claim.Asks(claim.Guarantee.Figures.Due)),
        ("needs your signature", AwaitsGuarantor),
        ("still owed", claim => HasEnded(claim) && claim.Asks(claim.Guarantee.Figures.Claim)),
        ("has ended", claim => HasEnded(claim) && claim.Guarantee.Figures.Claim.IsZero),
        ("has paid back\\. Collect", claim => claim.Asks(claim.Guarantee.Figures.Refund)),
        (" is due ", claim => claim.Loan.IsRunning() && claim.Loan.NextDue is not null),
        ("late since", claim => claim.Loan.IsRunning() && claim.Loan.DaysPastDue > 0),
    ];

    private static bool IsLiable(Claim claim) => claim.Guarantee.Status == GuaranteeStatus.Running;

    private static bool IsBehind(Claim claim) =>
        IsLiable(claim) && (claim.Loan.DaysPastDue > 0 || claim.Loan.Status == LoanStatus.WrittenOff);

    private static bool AwaitsGuarantor(Claim claim) => IsLiable(claim) && claim.Loan.PlanOffer is not null;

    private static bool HasEnded(Claim claim) =>
        claim.Guarantee.Status is GuaranteeStatus.Ended or GuaranteeStatus.Released or GuaranteeStatus.Withdrawn;

    private static Func<Claim, bool> Any(Predicate<IntentView> fits) => claim => claim.Intents.Exists(fits);

    private static bool IsOpen(IntentView intent) => intent.Status is IntentStatus.Signed or IntentStatus.Funded;
}
