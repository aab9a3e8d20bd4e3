using System.Text.RegularExpressions;
using Growr.Actors.Statements;
using static Growr.Features.Imports.LoanWord;

namespace Growr.Features.Imports;

/// <summary>
/// A second look at the columns of a list of loans, with their values and with rarer words. It only gives a figure
/// a meaning that no other column has, so a further word never makes a list ambiguous.
/// </summary>
internal sealed partial class FurtherColumns(
    ListHeading[] headings, Func<int, IEnumerable<string>> cellsAt, Currency currency)
{
    /// <inheritdoc cref="ListForm.ReviewValues"/>
    public static ListHeading[] Review(
        ListHeading[] headings, Func<int, IEnumerable<string>> cellsAt, Currency currency) =>
        new FurtherColumns([.. headings], cellsAt, currency).Reviewed();

    private ListHeading[] Reviewed()
    {
        if (PlaceOf("duration") is var count and >= 0 && IsInstalment(WordsAt(count))
            && SizesAt(count).Any(size => size > LoanTerms.DurationMax))
            headings[count] = ListHeading.Unused(headings[count].Heading);
        // The next instalment may be partly paid, so the agreed one comes first.
        foreach (var place in Enumerable.Range(0, headings.Length).OrderBy(at => WordsAt(at).HasAny(LoanWord.Next)))
            if (headings[place] is { Contains: null, Question: null, Rival: null, Heading: not "" }
                && SizesAt(place).Any(size => size > 0)
                && ColumnAt(place) is { } column && PlaceOf(column) < 0)
                headings[place] = LoanColumns.Taken(headings[place].Heading, column, WordsAt(place));
        if (PlaceOf("interest") is var interest and >= 0 && MayBeRate(interest))
            headings[interest] = headings[interest] with { IsGuessed = true };
        if (PlaceOf("term") is var term and >= 0 && PlaceOf("duration") >= 0 && !HasUnit(term))
            headings[term] = ListHeading.Unused(headings[term].Heading).RivalOf("duration");
        foreach (var place in Enumerable.Range(0, headings.Length))
            if (headings[place] is { Contains: null, Question: null, Rival: null, Heading: var heading }
                && ListedGuarantors.AreIn(heading, cellsAt(place)))
                headings[place] = LoanColumns.Taken(heading, ListedGuarantors.Column);
        return headings;
    }

    /// <summary>Without a unit, a term may be the number of instalments as well.</summary>
    private bool HasUnit(int term) => WordsAt(term).HasAny(Units) || cellsAt(term).Any(cell => cell.Any(char.IsLetter))
        || (headings.ElementAtOrDefault(term + 1) is { Heading: "" } && NamesUnit(term + 1))
        || (PlaceOf("termUnit") is var unit and >= 0 && NamesUnit(unit));

    private bool NamesUnit(int place) => cellsAt(place).Any(cell => LoanWords.In(cell, currency).HasAny(Units));

    private string? ColumnAt(int place)
    {
        var words = WordsAt(place);
        if (IsInstalment(words))
            return words.HasAny(Amount | Units) || HasAmounts(place) ? "instalment" : null;
        if (PaidChargeOf(words) is { } paid)
            return HasPercent(place) ? null : paid;
        return LoanHeading.Of(ListHeading.Unused(headings[place].Heading), words) switch
        {
            { IsUnclear: true } => null,
            { Column: "rate" } => SizesAt(place).All(size => !(size > PercentMax)) ? "rate" : null,
            { Column: "total" } when words.HasAny(Owed) => "total",
            { Column: "interest" or "fee" or "penalty" } read
                when (words.HasAny(Owed | Due) || !IsPartlyPaid(words)) && !HasPercent(place) => read.Column,
            _ => null,
        };
    }

    private static string? PaidChargeOf(LoanWord words) => (words & ~(Total | Amount | Loan | Number)) switch
    {
        Interest | Paid => "interestPaid",
        Penalty | Paid => "penaltiesPaid",
        _ => null,
    };

    private static bool IsInstalment(LoanWord words) =>
        (words.HasAny(Instalments) || (words.HasAny(Payment) && words.HasAny(Units)))
        && words.HasOnly(Instalments | Payment | Amount | Each | Units | Loan | LoanWord.Next);

    /// <summary>Instalments repay the loan, which the number of the current one does not.</summary>
    private bool HasAmounts(int place)
    {
        if (PlaceOf("duration") is var count and >= 0
            && Array.FindIndex(headings, one => one.Contains is "amount" or "capital") is var lent and >= 0)
            return SizesAt(place).Zip(SizesAt(count), SizesAt(lent))
                .All(row => row.First is null or 0 || !(row.First * row.Second * 2 < row.Third));
        return SizesAt(place).Any(size => size > LoanTerms.DurationMax);
    }

    /// <summary>Beside "Penalty paid", a column of penalties may have what was charged, or what is left.</summary>
    private bool IsPartlyPaid(LoanWord words) => Enumerable.Range(0, headings.Length).Select(WordsAt)
        .Any(other => other.HasAny(Paid | Forgiven) && other.HasAny(words & Parts));

    private bool MayBeRate(int place) => PlaceOf("rate") < 0 && WordsAt(place).HasOnly(Interest | Loan)
        && SizesAt(place).All(size => !(size > PercentMax));

    private bool HasPercent(int place) => cellsAt(place).Any(cell => cell.Contains('%', StringComparison.Ordinal));

    private IEnumerable<decimal?> SizesAt(int place) =>
        cellsAt(place).Select(cell => LooseFigure.SizeOf(cell, currency));

    private LoanWord WordsAt(int place) =>
        LoanWords.WithRareOnes(StatedRate().Replace(headings[place].Heading, " "), currency);

    private int PlaceOf(string column) => Array.FindIndex(headings, heading => heading.Contains == column);

    private const int PercentMax = 100;

    // Under "Penalty (5%)" stand amounts.
    [GeneratedRegex(@"[0-9][0-9.,]*\s*%")]
    private static partial Regex StatedRate();
}
