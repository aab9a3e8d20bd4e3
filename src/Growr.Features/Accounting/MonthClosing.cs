namespace Growr.Features.Accounting;

/// <summary>A month that is closed, or waits for a second admin.</summary>
/// <param name="Id">ID of the proposal, to send with `confirmMonthClosing` or `rejectMonthClosing`.</param>
/// <param name="Month">First day of the month.</param>
/// <param name="ProposedBy">ID of the admin who proposed to close it.</param>
/// <param name="ProposedAt">When that was.</param>
/// <param name="ClosedBy">ID of the admin who confirmed it; null while it waits.</param>
/// <param name="ClosedAt">When that was; null while it waits.</param>
internal sealed record MonthClosing(
    string Id, DateOnly Month, ActorId ProposedBy, DateTimeOffset ProposedAt, ActorId? ClosedBy,
    DateTimeOffset? ClosedAt)
{
    public static MonthClosing Of(MonthRow row) =>
        Of(row.Id, row.Month, row.ProposedBy, row.ProposedAt, row.ClosedBy, row.ClosedAt);

    public static MonthClosing Of(
        string id, int month, string by, DateTimeOffset at, string? closedBy, DateTimeOffset? closedAt) =>
        new(id, DateOnly.FromDayNumber(month), new(by), at, closedBy is null ? null : new ActorId(closedBy), closedAt);
}
