using Growr.Actors.Lending;

namespace Growr.Features.Imports;

/// <summary>A list does not change a loan that is here, so a row with other figures says that it has no effect.
/// </summary>
internal static class KnownLoans
{
    public static Task CompareAsync(GrowrNode node, TenantId tenant, List<ReadRow> rows, CancellationToken stop) =>
        Parallel.ForEachAsync(
            rows.Where(row => row.Shown.Outcome == LoanOutcomeOfImport.Known),
            new ParallelOptions { MaxDegreeOfParallelism = AtOnceMax, CancellationToken = stop },
            async (row, _) =>
            {
                var here = (await node.Lending.Find(tenant, row.Loan!.Key))!;
                if (WarningOf(row.Shown, here) is { } warning)
                    row.Shown = row.Shown with { Warning = warning, OtherLoanKey = here.Key };
            });

    private static string? WarningOf(LoanImportRow row, LoanView here)
    {
        var owed = here.Opening!;
        var listed = row.Opening! with
        {
            On = owed.On,
            MovesPeriods = owed.MovesPeriods,
            SkipsDaysOff = owed.SkipsDaysOff,
        };
        return listed == owed && row.Duration == here.Duration && row.InterestRate == here.Terms.InterestRate
            ? null
            : $"This loan was imported with other figures: it owed {owed.Total} on {owed.On:yyyy-MM-dd}, of which "
                + $"{owed.Principal} was principal. A list does not change a loan. If it is wrong, reverse its import.";
    }

    private const int AtOnceMax = 16;
}
