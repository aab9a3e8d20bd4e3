using Growr.Actors.Statements;
using Growr.Features.Core.Wording;

namespace Growr.Features.Imports;

/// <summary>Warns a program, which cannot be asked, of the figures in a row that are not used or are a guess.</summary>
internal static class OpenFigures
{
    /// <returns>The row's own warning with these behind it; null if there is none.</returns>
    public static string? Behind(string? warning, ListRow? row, Translation language)
    {
        var open = (row?.OpenFigures ?? []).ToLookup(figure => figure.Column.IsGuessed);
        List<Phrase> warnings = warning is null ? [] : [warning];
        if (open.Contains(false))
            warnings.Add($"These figures are not used: {string.Join("; ", open[false].Select(Named))}.");
        foreach (var guessed in open[true])
            warnings.Add($"The figure {Named(guessed)} is taken as an amount. If it is a rate, say so in its heading.");
        return warnings is [] ? null : string.Join(' ', warnings.Select(language.Say));
    }

    private static string Named((OpenColumn Column, string Value) figure) =>
        $"{figure.Value} ({TypedText.Quoted(figure.Column.Name)})";
}
