using Growr.Actors.Statements;
using static Growr.Features.Imports.LoanLabel;

namespace Growr.Features.Imports;

/// <summary>
/// Compares the words of a row with the loan that it would become. Its status, currency and interest method must be
/// understood. Every unused column is read too, since "Remarks" or "Product" can say the same.
/// </summary>
internal sealed class ListedLabels(LoanTerms project, Currency currency)
{
    private readonly ListedTerms _terms = new(project, currency);
    private readonly Dictionary<string, (LoanWord Words, HashSet<LoanLabel> Labels)?> _headings = [];

    /// <summary>Why the status leaves the row out; null if it does not.</summary>
    public ImportFault? NotRunning(ListRow row) => IsOver(In(row["status"])) && !In(row["status"]).Contains(Running)
        ? ImportFault.Invalid("status", row["status"],
            $"A loan with the status {TypedText.Quoted(row["status"])} is not running, so it is left out.")
        : null;

    /// <summary>The first cell that does not fit a running loan of this project; null if all do.</summary>
    public ImportFault? FaultOf(ListRow row)
    {
        if (LoanList.IsGiven(row["status"]) && !IsOnly(In(row["status"]), Running, Late))
            return Doubt(Cell.Of(row, "status"));
        if (LoanList.IsGiven(row["currency"]) && !IsOwnCurrency(row["currency"]))
            return Misfit(Cell.Of(row, "currency"));
        if (LoanList.IsGiven(row["method"]) && In(row["method"]) is var method
            && (!method.Overlaps(Types) || !method.All(Fits)))
            return Misfit(Cell.Of(row, "method"));
        foreach (var (cell, words, heading) in OthersIn(row))
        {
            var labels = In(cell.Value);
            var isOfPart = words.HasAny(LoanWord.Fee | LoanWord.Penalty | LoanWord.Upfront | LoanWord.Earlier);
            if ((!isOfPart && IsOver(labels)) || (IsOnly(heading, Running) && IsOnly(labels, No))
                || (IsOnly(heading, NoDebt, Ended) && !words.HasAny(LoanWord.Parts) && IsSet(cell.Value)))
                return Doubt(cell);
            if (!isOfPart && (!labels.All(Fits) || IsOtherCurrency(cell.Value)
                || (!words.HasAny(LoanWord.Interest) && _terms.IsOtherFrequency(cell.Value))))
                return Misfit(cell);
        }
        return null;
    }

    /// <summary>For a loan whose figures show nothing overdue, the first cell that calls it late.</summary>
    public ImportFault? CalledLate(ListRow row)
    {
        const LoanWord ofOthers = LoanWord.Fee | LoanWord.Penalty | LoanWord.Earlier | LoanWord.Paid | LoanWord.Rate;
        var late = In(row["status"]).Contains(Late) ? Cell.Of(row, "status") : OthersIn(row)
            .FirstOrDefault(one => !one.Words.HasAny(ofOthers) && (IsOnly(In(one.Cell.Value), Late)
                || (one.Words.HasAny(LoanWord.Late) && !one.Words.HasAny(LoanWord.Due) && IsSet(one.Cell.Value))))
            .Cell;
        return late is null ? null : ListedPlan.OtherDueDate(late);
    }

    private IEnumerable<(Cell Cell, LoanWord Words, HashSet<LoanLabel> Heading)> OthersIn(ListRow row)
    {
        foreach (var (heading, value) in row.Unused)
        {
            if (!_headings.TryGetValue(heading, out var read))
                _headings[heading] = read = LoanWords.In(heading, currency) is var all
                    && (all.HasAny(LoanWord.Other) || PersonHeadings.IsForeign(heading, currency))
                        ? null
                        : (all, In(heading));
            if (read is var (words, labels))
                yield return (new("row", heading, value), words, labels);
        }
    }

    private bool Fits(LoanLabel label) => label switch
    {
        Flat => project.Type == LoanType.Flat,
        Declining => project.Type != LoanType.Flat,
        EqualInstalments => project.Type is LoanType.Flat or LoanType.Declining,
        EqualPrincipal => project.Type is LoanType.Flat or LoanType.EqualPrincipal,
        Bullet => project.Type == LoanType.Bullet,
        _ => true,
    };

    private bool IsOwnCurrency(string cell) =>
        (CurrencyNames.TryParse(cell, currency, out var named) ? named : CurrencyNames.In(cell, currency)) == currency;

    private bool IsOtherCurrency(string cell) => CurrencyNames.In(cell, currency) is { } named && named != currency
        && In(CurrencyNames.Without(cell)).Count == 0 && !cell.Any(char.IsDigit);

    /// <summary>Whether a cell has a yes, a date or an amount.</summary>
    private bool IsSet(string cell) => cell.Any(char.IsDigit)
        ? cell.Any(digit => char.GetNumericValue(digit) > 0)
        : !In(cell).IsSubsetOf([No, Running]);

    private HashSet<LoanLabel> In(string text) => text.Any(char.IsLetter) ? LoanLabels.In(text, currency) : [];

    private static bool IsOver(HashSet<LoanLabel> labels) =>
        (labels.Contains(NoDebt) && !labels.Contains(No)) || IsOnly(labels, Ended);

    private static bool IsOnly(HashSet<LoanLabel> labels, params LoanLabel[] some) =>
        labels.Count > 0 && labels.IsSubsetOf(some);

    private static ImportFault Doubt(Cell cell) => cell.Fault(
        $"The value {cell.QuotedValue} under {cell.QuotedHeading} leaves it open whether this loan is running. Empty "
        + $"the cell if it is, or remove the row.");

    private static ImportFault Misfit(Cell cell) => cell.Fault(
        $"The value {cell.QuotedValue} under {cell.QuotedHeading} does not fit this project's currency, interest "
        + $"method or frequency. Import the loan into a project with its own terms, or correct the cell.");

    private static readonly LoanLabel[] Types = [Flat, Declining, EqualInstalments, EqualPrincipal, Bullet];
}
