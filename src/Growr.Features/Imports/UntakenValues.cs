using Growr.Actors.Statements;
using Growr.Features.Accounts;
using Growr.Features.MemberFiles;

namespace Growr.Features.Imports;

/// <summary>A list does not overwrite what is here. This names the values of a known row that are therefore not taken.
/// </summary>
internal static class UntakenValues
{
    /// <returns>Null unless a column that differs has a value in this row.</returns>
    public static string? In(ListRow row, params (string Column, bool Differs)[] columns)
    {
        var cells = string.Join(", ",
            from one in columns
            where one.Differs && MemberList.IsGiven(row[one.Column])
            select $"{row.HeadingOf(one.Column)} {TypedText.Quoted(row[one.Column])}");
        return cells.Length == 0 ? null : $"Growr has other values already, so these are not taken: {cells}.";
    }

    public static string? In(ListRow row, Membership listed, Membership kept) =>
        In(row, ("since", listed.Since != kept.Since), ("email", Differ(listed.Email, kept.Email)));

    public static string? In(ListRow row, FileDetails listed, FileDetails kept) => In(
        row,
        ("idNumber", Differ(listed.IdNumber, kept.IdNumber)),
        ("birthDate", listed.BirthDate != kept.BirthDate),
        (GenderColumn.Name, listed.Gender is not null && listed.Gender != kept.Gender),
        ("address", Differ(listed.Address, kept.Address)),
        ("nextOfKin", Differ(listed.NextOfKin, kept.NextOfKin)),
        ("nextOfKinPhone", Differ(listed.NextOfKinPhone, kept.NextOfKinPhone)));

    private static bool Differ(string? listed, string? kept) =>
        listed is not null && MemberImports.Canonical(listed) != MemberImports.Canonical(kept ?? "");
}
