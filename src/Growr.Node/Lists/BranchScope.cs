using Growr.Actors.Tenancy;

namespace Growr.Node.Lists;

/// <summary>
/// The scopes of the sums of branches. The head office has what the others leave of the whole, so an organization
/// without branches writes no further sums.
/// </summary>
public static class BranchScope
{
    internal static readonly string HeadOffice = Of(OfficeLists.HeadOffice)!;

    /// <summary>All that are stored, in SQL.</summary>
    internal static readonly string Others =
        string.Join(", ", Enumerable.Range(1, OfficeLists.BranchesMax - 1).Select(branch => $"'{Of(branch)}'"));

    /// <summary>The scope to ask for; null for no branch.</summary>
    public static string? Of(int? branch) => branch is null ? null : $"branch {branch}";

    /// <summary>The scope to which a row adds its shares; null for none.</summary>
    internal static string? Stored(int branch) => branch == OfficeLists.HeadOffice ? null : Of(branch);
}
