using Growr.Actors.Lending;

namespace Growr.Features.Imports;

/// <summary>What the preview says about the interest that a list gives for a loan, or lacks.</summary>
internal static class ListedInterest
{
    public static string? WarningOf(ListedLoan loan) => DoubtOf(loan) ?? loan.Warning ?? NoteOf(loan);

    private static string? NoteOf(ListedLoan loan) =>
        loan is { LacksInterest: true, Opening.Interest.IsZero: false }
            ? $"The list has no interest for this loan, so {loan.Opening.Interest} is calculated from its terms."
            : null;

    /// <summary>Offices write interest until today, or all that is to come: one that fits the other is worth a look.
    /// </summary>
    private static string? DoubtOf(ListedLoan loan)
    {
        var (terms, owed) = (loan.Terms, loan.Opening);
        var plan = RepaymentSchedule.Of(new LoanContract(terms, loan.Amount, loan.Duration), loan.PaidOutOn);
        var isFlat = terms is { Type: LoanType.Flat, RepaymentModel: RepaymentModel.Fixed };
        var toCome = plan
            .Rows.Skip(loan.Duration - owed.Instalments)
            .Aggregate(Money.Zero(loan.Amount.Currency), (sum, line) => sum + line.Interest);
        if (isFlat && owed.Interest.MinorUnits * 2 < toCome.MinorUnits)
            return $"By its terms, {toCome} of interest is still to pay until the last instalment, and the list has "
                + $"{owed.Interest}. Give all of it for flat loans.";
        return
            !isFlat
            && owed.Instalments > 2
            && owed.Interest.MinorUnits * 10 > toCome.MinorUnits * 9
            && owed.NextDueOn >= owed.On
            ? $"{owed.Interest} is as much as the interest until the last instalment. Give only what was earned "
                + $"until {ValueDate.Text(owed.On)}: the rest is added by the terms."
            : null;
    }
}
