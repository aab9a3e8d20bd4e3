using Growr.Actors.Accounting;
using Growr.Host.Tests.Features.Accounting;

namespace Growr.Host.Tests.Simulation;

/// <summary>What the node keeps and stores of the present month equals a count of all loans.</summary>
internal static class KeptMonthCheck
{
    public static async Task RunAsync(Office office)
    {
        var month = await CountComparison.OpenAsync(office.Host.Gate, office.Tenant);
        // Exports replay every loan five times, so they are compared on some days, and in one view.
        var day = month.Today.DayNumber;
        var difference = day % 5 == 0
            ? month.DifferenceOfExports(LedgerView.All[day % LedgerView.All.Count])
                ?? await month.DifferenceOfSharesAsync(office.Project)
            : null;
        difference ??= month.DifferenceOfReports();
        if (difference is not null)
            throw new FailedCheckException("the kept month", difference);
    }
}
