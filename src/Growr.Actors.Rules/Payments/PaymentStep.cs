using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Payments;

/// <summary>One question of a payment to its loan, its project's funds or its proof.</summary>
/// <param name="Stage">By which events and clients know it.</param>
/// <param name="Name">For the log.</param>
/// <param name="Message">The same each time it is asked.</param>
internal sealed record PaymentStep(PaymentStage Stage, string Name, Func<PaymentStep.Subject, IEntityMessage> Message)
{
    /// <summary>
    /// True once the money has moved elsewhere. A refusal is then a passing disorder, such as a reversal that is still
    /// on its way, and the step is asked until it is granted.
    /// </summary>
    public bool MustFollow { get; init; }

    /// <summary>A payment, with what its messages are made of.</summary>
    internal readonly record struct Subject(Payment Payment)
    {
        public PaymentFacts Facts => Payment.Facts!;

        public PaymentKey Key => Payment.Key;

        public EntityId Loan => new(Payment.Id.Tenant, EntityKinds.Loans, Facts.LoanKey.Value);

        public EntityId Funds => new(Payment.Id.Tenant, EntityKinds.Funding, Facts.ProjectKey.Value);

        public EntityId SettlementId => Payment.Id with { Key = Settlement.KeyOf(Key).Value };

        public EntityId Office => CashFloat.IdOf(Payment.Id.Tenant, CashFloat.Office);

        public EntityId Proof => Facts.Reentry is { } reentry
            ? ProofIds.OfReversedCash(Payment.Id.Tenant, reentry.Replaces)
            : ProofIds.Of(Payment.Id.Tenant, Facts.Rail.ToString(), Payment.Proof ?? Facts.Proof!);

        /// <summary>Its transfer, with itself as the only part; null if it is not a part.</summary>
        public JointTransfer? Transfer => Facts.TransferTotal is { } total
            ? new(Payment.Proof ?? Facts.Proof!, Facts.Rail, Facts.Direction == PaymentDirection.Repayment, Facts.On,
                total, [new(Key, Facts.LoanKey, Facts.Net())])
            { BankAccount = Facts.BankAccount }
            : null;

        /// <summary>What a payout takes from the funds.</summary>
        public Money Outlay => Facts.Amount + Facts.Charges ?? Facts.Amount;

        /// <summary>What the loan has used a repayment for.</summary>
        public CollectedParts Parts
        {
            get
            {
                var zero = Money.Zero(Facts.Amount.Currency);
                return Payment.Allocation!.Lines.Aggregate(new CollectedParts(zero, zero, zero, zero), (sum, line) =>
                    new(sum.Principal + line.Principal, sum.Interest + line.Interest, sum.Fee + line.Fee,
                        sum.Penalty + line.Penalty));
            }
        }

        public CommandId Id(string step) => new($"{Key}:{step}");

        /// <summary>A reversal that was refused can be asked for again.</summary>
        public CommandId BackId(string from) => Id($"{from}-back:{Payment.Reversals}");
    }
}
