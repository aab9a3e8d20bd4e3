namespace Growr.Features.Core;

internal static class BusinessToday
{
    /// <summary>The business date of an organization.</summary>
    /// <exception cref="RefusedError">ILLEGAL_STATE: no day was opened yet.</exception>
    public static async Task<DateOnly> TodayAsync(this GrowrNode node, TenantId tenant) =>
        await node.Dates.TodayAsync(tenant)
        ?? throw new RefusedError(Codes.IllegalState, "The organization's first business day was not opened yet.");
}
