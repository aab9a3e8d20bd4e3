using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>Adds up one column of a list in the order of its rows, and compares its rows of totals.</summary>
/// <param name="column">One of amounts.</param>
/// <param name="groupedBy">A column whose equal values can have a subtotal.</param>
internal sealed class ColumnSum(string column, string groupedBy = "")
{
    // A subtotal covers the rows since a sheet, a group, a note or another sum. These are the sums above those places.
    private readonly HashSet<long> _sectionStarts = [0];
    private long _sum;
    private int _count;
    private int _roundedCount;
    private int _sheet;
    private string _group = "";

    public void Add(ListRow row)
    {
        if (row.Sheet != _sheet || row[groupedBy] != _group)
            _sectionStarts.Add(_sum);
        _sheet = row.Sheet;
        _group = row[groupedBy];
        _sum += AmountOf(row)?.MinorUnits ?? 0;
        _count++;
        if (row.IsRounded(column))
            _roundedCount++;
    }

    /// <summary>A sheet adds what its cells store, so its total can be off by a unit for each rounded row.</summary>
    public bool MayBeSum(Money amount)
    {
        var leeway = _roundedCount * (long)Math.Pow(10, amount.Currency.Digits);
        return _sectionStarts.Any(start => Math.Abs(_sum - start - amount.MinorUnits) <= leeway);
    }

    /// <summary>Two rows often have the same amount, so the second is not the sum of the first.</summary>
    public bool MayBeSumOfSeveral(Money amount) => _count > 1 && MayBeSum(amount);

    /// <summary>Ends a section with a note or a sum.</summary>
    /// <returns>Null unless that row has an amount that the rows above it do not add up to.</returns>
    public ImportFault? EndWith(ListRow row)
    {
        var fault = AmountOf(row) is { } stated && !IsSum(stated) ? Mismatch(Cell.Of(row, column), stated) : null;
        _sectionStarts.Add(_sum);
        return fault;
    }

    private bool IsSum(Money amount) => _sectionStarts.Contains(_sum - amount.MinorUnits);

    private ImportFault Mismatch(Cell cell, Money stated)
    {
        var nearest = _sectionStarts.Select(start => _sum - start).MinBy(sum => Math.Abs(sum - stated.MinorUnits));
        var added = new Money(nearest, stated.Currency);
        return cell.Fault($"This line has a sum of {stated} under {cell.QuotedHeading}, but the lines above it add up "
            + $"to {added}. Check whether one is missing, or correct the sum.");
    }

    private Money? AmountOf(ListRow row) =>
        row.HasAny(column) && row.TryAmount(column, out var amount) && Math.Abs(amount.MinorUnits) <= MinorUnitsMax
            ? amount
            : null;

    // The rows of the longest list can be added and subtracted without an overflow.
    private const long MinorUnitsMax = long.MaxValue / 100_000;
}
