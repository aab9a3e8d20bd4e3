using Growr.Actors.Payments;

namespace Growr.Features.Sheets;

/// <summary>What the borrower of one line must learn. A line that is booked has its receipt.</summary>
/// <param name="Place">The place of the line on its sheet.</param>
/// <param name="Line">The line.</param>
/// <param name="Kind">What there is to learn.</param>
/// <param name="Turn">It differs where news of the same kind must be told again.</param>
internal sealed record SheetNews(int Place, SheetLine Line, SheetNewsKind Kind, int Turn)
{
    /// <summary>The same news has the same ID, however often it is found.</summary>
    public string Id => $"{Place}:{Kind}:{Turn}";

    public static IEnumerable<SheetNews> Of(SheetView sheet, DateOnly today) =>
        IsAwaited(sheet, today)
            ? []
            : from line in sheet.Lines.Index()
              from news in Of(sheet, line.Index, line.Item)
              select news;

    /// <summary>Whether the sheet is open and may still come in time.</summary>
    public static bool IsAwaited(SheetView sheet, DateOnly today) =>
        sheet.Status == SheetStatus.Open && !SheetRules.IsLate(sheet.On, today);

    /// <summary>Whether the meeting was moved, or was cancelled before its day. Nobody can have paid at it.</summary>
    public static bool IsCalledOff(SheetView sheet, DateOnly today) =>
        sheet.CanReopen && (sheet.MovedTo is not null || today < sheet.On);

    private static IEnumerable<SheetNews> Of(SheetView sheet, int place, SheetLine line)
    {
        var isWaiting = sheet.Status == SheetStatus.Waiting;
        // A correction says nothing before it is approved.
        var paid = isWaiting && line.Reason is not null ? Money.Max(line.Sent, line.Booked) : line.Paid;
        // Taking back what was sent is news also to those who were told while the sheet was missing.
        var turn = (paid < line.Sent ? 1 : 0) + 2 * sheet.Reopenings;
        if (paid.IsZero && (line.Loan.Due + line.Sent).IsPositive)
            yield return new(place, line, SheetNewsKind.None, turn);
        if (line.Paid.IsPositive && line.Booked.IsZero && (isWaiting ? line.Reason is null : line.Problem is not null))
            yield return new(place, line, SheetNewsKind.Noted, line.Number);
        if (paid < Money.Max(line.Loan.Due, line.Sent))
            yield return new(place, line, SheetNewsKind.Short, turn);
    }
}

internal enum SheetNewsKind
{
    /// <summary>No payment was recorded.</summary>
    None,

    /// <summary>A payment was recorded, but is not booked yet.</summary>
    Noted,

    /// <summary>Less than was due was recorded. It leads to a visit unless a message reaches the borrower.</summary>
    Short,
}
