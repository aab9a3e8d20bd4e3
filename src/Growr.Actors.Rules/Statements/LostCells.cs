using System.Text.RegularExpressions;

namespace Growr.Actors.Statements;

/// <summary>
/// The cells of one sheet that have lost their value: errors, and formulas without a saved result. The reader of
/// workbooks gives them as empty, which would mean zero.
/// </summary>
internal sealed partial class LostCells
{
    public const string Error = "#ERROR!";
    public const string Formula = "#FORMULA!";

    /// <summary>Stands for a number that its format does not show at all.</summary>
    public const string Hidden = "#HIDDEN!";

    private readonly Dictionary<(int Line, int Column), string> _texts = [];

    /// <summary>What a spreadsheet shows there; empty for all other cells.</summary>
    /// <param name="line">From 1.</param>
    /// <param name="column">From 0.</param>
    public string At(int line, int column) => _texts.GetValueOrDefault((line, column), "");

    public void Put(int line, int column, string text) => _texts[(line, column)] = text;

    public void Remove(int line, int column) => _texts.Remove((line, column));

    /// <summary>Whether a text stands for a lost value, as it also does in a CSV file of any language.</summary>
    public static bool IsError(string cell) => Errors().IsMatch(cell);

    [GeneratedRegex(@"^(?:#(?:[¡¿]?[\p{Lu}/0]+[!?]|N/[AD]|NV|#+)|Err:[0-9]{3})$")]
    private static partial Regex Errors();
}
