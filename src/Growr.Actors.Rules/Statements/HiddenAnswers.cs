namespace Growr.Actors.Statements;

/// <summary>Whether something that a workbook stores, but does not show, belongs to a list.</summary>
public enum HiddenAnswer
{
    /// <summary>Only what the sheet shows counts.</summary>
    LeaveOut,

    /// <summary>It counts as if it were shown.</summary>
    Include,
}

/// <summary>What the sender of a list says about the parts that its workbook hides; null for no answer.</summary>
/// <param name="Rows">Rows that are hidden, filtered out or collapsed.</param>
/// <param name="Columns">Hidden columns.</param>
/// <param name="Decimals">Cents that a cell's format does not show.</param>
public readonly record struct HiddenAnswers(HiddenAnswer? Rows, HiddenAnswer? Columns, HiddenAnswer? Decimals)
{
    public const string RowsField = "hiddenRows";
    public const string ColumnsField = "hiddenColumns";
    public const string DecimalsField = "hiddenDecimals";

    public static HiddenAnswers Of(Func<string, HiddenAnswer?> answerIn) =>
        new(answerIn(RowsField), answerIn(ColumnsField), answerIn(DecimalsField));
}
