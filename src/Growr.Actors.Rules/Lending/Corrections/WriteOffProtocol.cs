using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

public static partial class LoanEvents
{
    public sealed record LoanWrittenOff(
        EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly On, Money Principal, string Reason) : ILoanEvent
    {
        /// <summary>The loan was not in default, and undoing the write-off does not put it there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] public bool IsBeforeDefault { get; init; }

        /// <summary>The day of its confirmation, if it counts from an earlier one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? DecidedOn { get; init; }
    }

    /// <summary>
    /// As if it had never been written off. Without a reason, a payment of an earlier day had settled it.
    /// </summary>
    public sealed record WriteOffUndone(
        EventMeta Meta, LoanKey LoanKey, ActorId ProposedBy, DateOnly On, string? Reason, Money OutstandingAfter)
        : ILoanEvent
    {
        /// <summary>Money that is entered later, for a day whose accounts show the loss, is posted as a recovery.
        /// Release 1.4.0 posted it as a repayment, and its months may be closed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool KeepsRecoveries { get; init; }
    }
}
