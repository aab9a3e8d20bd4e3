using Growr.Actors.Statements;
using Growr.Features.Accounts;

namespace Growr.Features.Imports;

/// <summary>Asks about cells that speak against their row. One answer holds for all rows with that value.</summary>
internal sealed class RowRemarks(Confirmations confirmed, Currency currency)
{
    private readonly Dictionary<string, bool> _isAboutRow = [];

    /// <summary>The cells of columns that are not used, such as "Remarks", except those about somebody else.</summary>
    public IEnumerable<Cell> In(ListRow row) =>
        from cell in row.Unread
        where IsAboutRow(cell.Heading)
        select new Cell("row", cell.Heading, cell.Value);

    /// <returns>The question about the first of some cells that is not confirmed; null if all are.</returns>
    public ImportFault? QuestionAbout(IEnumerable<Cell> cells) => (
        from cell in cells
        let key = confirmed.Missing(cell.Heading, cell.Value.ToUpperInvariant())
        where key is not null
        let message = $"The value {cell.QuotedValue} under {cell.QuotedHeading} may mean that the line does not belong "
            + $"in this list. Confirm that such lines count, or remove them."
        select cell.Fault(message) with { Confirmation = key }).FirstOrDefault();

    // The purpose of a payment and its fund are about the money itself.
    private bool IsAboutRow(string heading)
    {
        if (!_isAboutRow.TryGetValue(heading, out var isAbout))
            _isAboutRow[heading] = isAbout = !PersonHeadings.IsForeign(heading, currency)
                || MemberImports.Words(heading).Any(word => word is "purpose" or "fund");
        return isAbout;
    }
}
