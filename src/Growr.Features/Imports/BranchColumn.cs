using Growr.Actors.Statements;
using Growr.Actors.Tenancy;

namespace Growr.Features.Imports;

/// <summary>The column of a list of members that gives their branches.</summary>
internal static class BranchColumn
{
    /// <summary>A list that only gives branches may have no phones.</summary>
    public static ListForm AddedTo(ListForm form) => new(
        [
            new(Name, ListValue.Text,
                "=branch, =branch name, =office, =office name, =agence, =nom de l agence, =sucursal, =oficina, =tawi, "
                + "=jina la tawi",
                "The member's branch."),
            .. form.Columns,
        ],
        [.. form.Needed.Select(group => group.Contains("phone") ? group.Add(Name) : group)], form.Example, form.RowsMax)
    {
        Review = form.Review,
        Numbers = form.Numbers,
    };

    /// <returns>The branch, or why the row is not taken; neither for an empty cell.</returns>
    public static (NamedItem? Branch, ImportFault? Fault) Read(ListRow row, NamedList branches) =>
        MemberList.Given(row, Name) is not { } cell ? (null, null)
        : branches.Find(cell) is { } branch
            ? (branch, branches.ChoiceFault(branch.Number, Name) is { } closed
                ? ImportFault.Invalid(Name, cell, closed.Message)
                : null)
        : (null, ImportFault.Invalid(Name, cell,
            $"You have no branch {TypedText.Quoted(cell)}. Correct the name, or add the branch in the settings."));

    private const string Name = "branch";
}
