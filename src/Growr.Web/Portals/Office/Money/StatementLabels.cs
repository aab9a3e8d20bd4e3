using Growr.Actors.Statements;
using Growr.Features.Core.Wording;

namespace Growr.Web.Portals.Office;

/// <summary>What the pages call the columns of a statement.</summary>
internal static class StatementLabels
{
    public static IEnumerable<(string Heading, string Text)> MeaningsIn(Words words) =>
        In(words).Select(one => ($"{one.Column}", one.Label));

    public static (StatementColumn Column, string Label)[] In(Words words) =>
    [
        (StatementColumn.Date, words["Day"]), (StatementColumn.ValueDate, words["Value date"]),
        (StatementColumn.Amount, words["Amount"]), (StatementColumn.Direction, words["Debit or credit"]),
        (StatementColumn.MoneyIn, words["Money that came in"]),
        (StatementColumn.MoneyOut, words["Money that went out"]),
        (StatementColumn.Reference, words["Reference"]), (StatementColumn.TransactionId, words["Receipt"]),
        (StatementColumn.Description, words["Description"]), (StatementColumn.Status, words["Status"]),
        (StatementColumn.Fee, words["Fee"]), (StatementColumn.Balance, words["Balance"]),
        (StatementColumn.Currency, words["Currency"]), (StatementColumn.Ignored, words["A column to ignore"]),
    ];
}
