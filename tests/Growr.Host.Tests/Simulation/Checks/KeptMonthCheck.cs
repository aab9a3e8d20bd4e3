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
        var view = LedgerView.All[day % LedgerView.All.Count] with { Branch = day % 3 < 2 ? day % 3 : null };
        var difference = day % 5 == 0
            ? month.DifferenceOfExports(view) ?? await month.DifferenceOfSharesAsync(office.Project)
            : null;
        difference ??= month.DifferenceOfReports();
        if (difference is not null)
            throw new FailedCheckException("the kept month", difference);
    }
}
