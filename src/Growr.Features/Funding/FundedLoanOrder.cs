namespace Growr.Features.Funding;

/// <summary>Sorts loans for an investor, who learns the month of a payout but not its day.</summary>
/// <remarks>LIMIT: each page reads a row for every loan of the project.</remarks>
internal static class FundedLoanOrder
{
    public const string Prefix = "newest/";

    /// <summary>Loans that are not paid out yet come first, and then the newest month.</summary>
    public static Page<T> NewestPageOf<T>(
        this IPaging paging, IEnumerable<T> loans, Func<T, (DateOnly? PaidOut, string Ref)> read) where T : class =>
        paging.PageOf(loans, Prefix, loan => PlaceOf(read(loan)));

    public static string PlaceOf((DateOnly? PaidOut, string Ref) loan) =>
        $"{(loan.PaidOut is { } day ? 999_999 - day.Year * 12 - day.Month : 0):D6}/{loan.Ref}";
}
