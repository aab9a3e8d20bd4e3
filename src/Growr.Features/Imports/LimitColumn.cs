using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>The column of a list of members that sets their limits on guarantees.</summary>
internal static class LimitColumn
{
    /// <summary>A savings system's list may have no phones. "Savings" is no heading, because few may pledge all.
    /// </summary>
    public static ListForm AddedTo(ListForm form) => new(
        [
            new(Name, ListValue.Amount,
                "=limit on guarantees, =guarantee limit, =plafond des cautionnements, =limite de avales, "
                + "=kikomo cha dhamana",
                "The most that the member may guarantee."),
            .. form.Columns,
        ],
        [.. form.Needed.Select(group => group.Contains("phone") ? group.Add(Name) : group)], form.Example, form.RowsMax)
    {
        Review = form.Review,
        Numbers = form.Numbers,
    };

    /// <returns>The limit, or why the row is not taken; neither for an empty cell.</returns>
    /// <exception cref="StatementException">It can mean two amounts.</exception>
    public static (Money? Limit, ImportFault? Fault) Read(ListRow row) =>
        row[Name] is not { Length: > 0 } cell ? (null, null)
        : row.TryAmount(Name, out var limit) && !limit.IsNegative ? (limit, null)
        : (null, Cell.Of(row, Name).FractionFault ?? ImportFault.Invalid(Name, cell,
            $"{TypedText.Quoted(cell)} is not an amount of zero or more. Correct it, or leave it out."));

    private const string Name = "guaranteeLimit";
}
