namespace Growr.Features.Core;

internal static class BusinessToday
{
    /// <summary>The business date of an organization.</summary>
    /// <exception cref="RefusedError">ILLEGAL_STATE: no day was opened yet.</exception>
    public static async Task<DateOnly> TodayAsync(this GrowrNode node, TenantId tenant) =>
        await node.Dates.TodayAsync(tenant)
        ?? throw new RefusedError(Codes.IllegalState, "The organization's first business day was not opened yet.");

    /// <exception cref="RefusedError">ILLEGAL_STATE, retryable: the node's date is in doubt.</exception>
    public static void RequireAcceptedDate(this GrowrNode node)
    {
        if (node.Settings.Clock.IsInDoubt)
            throw new RefusedError(InDoubt);
    }

    private static readonly Refusal InDoubt =
        new(Codes.IllegalState, "An admin must first confirm today's date. Send this again afterwards.")
        {
            Retryable = true,
        };
}
