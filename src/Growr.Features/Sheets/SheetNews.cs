using Growr.Actors.Payments;

namespace Growr.Features.Sheets;

/// <summary>What the borrower of one line must learn. A line that is booked has its receipt.</summary>
internal sealed record SheetNews(int Place, SheetLine Line, SheetNewsKind Kind)
{
    /// <summary>The same news has the same ID, however often it is found.</summary>
    public string Id => $"{Place}:{Kind}:{(Kind == SheetNewsKind.Noted ? Line.Number : 0)}";

    public static IEnumerable<SheetNews> Of(SheetView sheet, DateOnly today) =>
        IsAwaited(sheet, today)
            ? []
            : from line in sheet.Lines.Index()
              from kind in KindsOf(sheet, line.Item)
              select new SheetNews(line.Index, line.Item, kind);

    /// <summary>Whether the sheet is open and may still come in time.</summary>
    public static bool IsAwaited(SheetView sheet, DateOnly today) =>
        sheet.Status == SheetStatus.Open && !SheetRules.IsLate(sheet.On, today);

    private static IEnumerable<SheetNewsKind> KindsOf(SheetView sheet, SheetLine line)
    {
        var isWaiting = sheet.Status == SheetStatus.Waiting;
        // A correction says nothing before it is approved.
        var paid = isWaiting && line.Reason is not null ? Money.Max(line.Sent, line.Booked) : line.Paid;
        if (paid.IsZero && (line.Loan.Due + line.Sent).IsPositive)
            yield return SheetNewsKind.None;
        if (line.Paid.IsPositive && line.Booked.IsZero && (isWaiting ? line.Reason is null : line.Problem is not null))
            yield return SheetNewsKind.Noted;
        if (paid < Money.Max(line.Loan.Due, line.Sent))
            yield return SheetNewsKind.Short;
    }
}

internal enum SheetNewsKind
{
    /// <summary>No payment was recorded.</summary>
    None,

    /// <summary>A payment was recorded, but is not booked yet.</summary>
    Noted,

    /// <summary>Less than was due was recorded. It leads to a visit if the borrower gets no messages.</summary>
    Short,
}
