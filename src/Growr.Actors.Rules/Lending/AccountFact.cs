using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>Something that happened to a running loan on a day. The account is a function of its facts in date order, so a fact
/// that arrives late or is taken back is handled by computing the account again.</summary>
/// <param name="On">The business day it counts for.</param>
public abstract record AccountFact(DateOnly On)
{
    /// <summary>It takes its place by <see cref="DayOrder"/>. Other facts follow those of their day.</summary>
    public bool IsInDayOrder { get; init; }

    /// <summary>Money from the borrower.</summary>
    public sealed record Repaid(DateOnly On, PaymentKey Payment, Money Amount) : AccountFact(On)
    {
        public int? Guarantee { get; init; }

        public bool IsByGuarantor => Guarantee is not null;

        /// <summary>The <see cref="LoanAccount.OverdrawnSince"/> when it was entered.</summary>
        internal DateOnly? OverdrawnDueOn { get; init; }
    }

    /// <summary>Credit, or deposit, that went back to the borrower.</summary>
    public sealed record Returned(DateOnly On, PaymentKey Payment, Money Amount, bool IsDeposit) : AccountFact(On)
    {
        /// <inheritdoc cref="LoanEvents.MoneyReturned.Premium"/>
        public Money? Premium { get; init; }

        public int? Guarantee { get; init; }
    }

    /// <summary>A new plan for what is unpaid.</summary>
    /// <param name="On">First day of the new plan.</param>
    /// <param name="Terms">Terms of the new plan.</param>
    /// <param name="DurationPeriods">Instalments of the new plan.</param>
    /// <param name="IsCostCapped">Whether it costs no more than the contract's cap leaves.</param>
    public sealed record Rescheduled(DateOnly On, LoanTerms Terms, int DurationPeriods, bool IsCostCapped) : AccountFact(On)
    {
        /// <summary>When the new instalments are due; null for a period after <see cref="AccountFact.On"/> each.</summary>
        public DueDates? DueDates { get; init; }

        /// <summary>
        /// Flat interest that was paid ahead counts as principal, instead of lowering later interest.
        /// </summary>
        public bool IsAheadPrincipal { get; init; }
    }

    /// <summary>After the last due date a rest within the tolerance is not asked for any more.</summary>
    public sealed record RestWaived(DateOnly On) : AccountFact(On);

    /// <summary>The loan was given up: interest and penalties stop.</summary>
    public sealed record WrittenOff(DateOnly On) : AccountFact(On)
    {
        /// <inheritdoc cref="LoanEvents.LoanWrittenOff.DecidedOn"/>
        public DateOnly? DecidedOn { get; init; }
    }

    /// <summary>Penalties, interest or principal are not asked for any more, up to an amount.</summary>
    public sealed record Waived(DateOnly On, WaivedCharge Charge, Money Amount, int Number) : AccountFact(On)
    {
        /// <summary>Release 1.2.0 made it, which waived nothing that was paid.</summary>
        public bool IsOfUnpaidOnly { get; init; }
    }

    /// <summary>The fee for a payment that has bounced, as far as the caps allow it.</summary>
    public sealed record Charged(DateOnly On, PaymentKey Payment, Money Amount) : AccountFact(On);

    /// <summary>A guarantor is no longer asked for this much of a refund that they owe back.</summary>
    public sealed record RefundWrittenOff(DateOnly On, int Guarantee, Money Amount) : AccountFact(On);

    /// <summary>The day became a day off after the plan was made: what was to be paid by it has more time.</summary>
    public sealed record DayOff(DateOnly On, DateOnly NextOn) : AccountFact(On);
}

/// <summary>Days that do not count as late: a disaster, a dispute.</summary>
/// <param name="FromOn">First day of the pause.</param>
/// <param name="UntilOn">First day after it.</param>
public sealed record DelinquencyPause(DateOnly FromOn, DateOnly UntilOn);
