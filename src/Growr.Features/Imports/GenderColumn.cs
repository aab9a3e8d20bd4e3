using Growr.Actors.Statements;
using Growr.Features.MemberFiles;

namespace Growr.Features.Imports;

/// <summary>Reads the genders of one list of members.</summary>
internal sealed class GenderColumn(IEnumerable<ListRow> rows)
{
    public const string Name = "gender";

    // Spanish lists have H and M for hombre and mujer, where others have M and F, or H and F.
    private readonly bool _isMujer =
        rows.Select(WordIn).ToHashSet() is var all && all.Contains("h") && !all.Contains("f");

    /// <returns>Null for an empty cell, and for one that is not understood.</returns>
    public Gender? Read(ListRow row) => WordIn(row) switch
    {
        "m" => _isMujer ? Gender.Female : Gender.Male,
        "f" or "w" or "female" or "woman" or "femme" or "feminin" or "mujer" or "femenino" or "ke" or "mke" or "kike"
            or "mwanamke" => Gender.Female,
        "h" or "male" or "man" or "homme" or "masculin" or "hombre" or "masculino" or "me" or "mume" or "kiume"
            or "mwanaume" or "mwanamume" => Gender.Male,
        "other" or "autre" or "otro" or "nyingine" => Gender.Other,
        _ => null,
    };

    /// <summary>Null unless a row has something else than a gender.</summary>
    public string? WarningOf(ListRow row) => MemberList.Given(row, Name) is { } typed && Read(row) is null
        ? $"{TypedText.Quoted(typed)} is not known as a gender, so it is left out. Write female, male or other."
        : null;

    private static string WordIn(ListRow row) =>
        string.Concat(TypedText.WithoutAccents(row[Name]).Where(char.IsLetter).Select(char.ToLowerInvariant));
}
