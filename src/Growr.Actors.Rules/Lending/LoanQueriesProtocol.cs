using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

public static class LoanQueries
{
    /// <summary>Answered with <see cref="LoanView"/>, or <see cref="Replies.Absent"/> while there is only an application.</summary>
    public sealed record GetLoan(EntityId EntityId) : IEntityQuery
    {
        /// <summary>The business date: late fees and days past due count up to its morning. When null, up to the last thing that happened.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] public DateOnly? On { get; init; }
    }

    /// <summary>How an application stands, also while it is decided on and when there is no loan; <see cref="ApplicationView"/>, or absent.</summary>
    public sealed record GetApplication(EntityId EntityId) : IEntityQuery;

    /// <summary>What settles the loan on a day; <see cref="PayoffView"/>, or absent before the payout.</summary>
    public sealed record GetPayoff(EntityId EntityId, DateOnly On) : IEntityQuery;

    /// <summary>Answered with <see cref="TopUpRisk"/>, or absent if the loan had not begun on that day.</summary>
    public sealed record GetTopUpRisk(EntityId EntityId, DateOnly On) : IEntityQuery;

    /// <summary>The loan as it would be with a new plan from a day on; absent if it cannot have that plan.</summary>
    public sealed record GetRescheduled(
        EntityId EntityId, DateOnly On, LoanTerms Terms, int Duration, DueDates? DueDates) : IEntityQuery;

    /// <summary>How the loan went until now; <see cref="LoanOutcome"/>, or absent before the payout.</summary>
    public sealed record GetOutcome(EntityId EntityId) : IEntityQuery;
}
