using Growr.Actors.Lending;

namespace Growr.Features.Imports;

/// <summary>Tells the office what follows from the instalment that a row states.</summary>
internal static class ListedInstalment
{
    /// <returns>Null if the row states none, or if the loan ends as planned.</returns>
    public static string? NoteOn(ListedLoan listed, LoanView loan)
    {
        if (listed.Opening.Instalment is not { } stated)
            return null;
        var unpaid = loan.Schedule.Where(line => line.SettledOn is null).ToList();
        var last = unpaid[^1].Principal + unpaid[^1].Interest;
        if (loan.Opening!.Instalment is null)
            return $"The instalment of {stated} is not used, because it does not cover the interest, or because this "
                + $"loan's instalments are not equal. Check its schedule.";
        if (unpaid.Count < listed.Opening.Instalments && !loan.Opening.SkipsDaysOff)
            return $"The instalment of {stated} stays, so the loan ends sooner, with {last} on "
                + $"{ValueDate.Text(unpaid[^1].Due)}.";
        // Rounding alone changes the last instalment a little.
        return Math.Abs((last - stated).MinorUnits) > stated.MinorUnits / 100
            ? $"The instalment of {stated} stays, and the last one takes the difference: it is {last}."
            : null;
    }
}
