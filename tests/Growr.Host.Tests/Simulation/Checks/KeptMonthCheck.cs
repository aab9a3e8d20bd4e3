using Growr.Features.Accounting;
using Growr.Features.Reports;

namespace Growr.Host.Tests.Simulation;

/// <summary>The report that the node keeps of the present month equals a count of all loans.</summary>
internal static class KeptMonthCheck
{
    // One reading serves both counts: that is cheaper, and no job can store something between them.
    public static async Task RunAsync(Office office)
    {
        var gate = office.Host.Gate;
        var organization = gate.Node.FindOrganization(office.Tenant)!;
        var reading = await gate.Get<Ledger>().OpenAsync(organization);
        var today = reading.Loans.Calendar.Today;
        var first = today.AddDays(1 - today.Day);
        var (kept, full) = (gate.Get<KeptCounts>().Use(office.Tenant, first, today, Report), Report(new(first)));
        if (kept != full)
            throw new FailedCheckException("the kept month", $"it is {kept} instead of {full}");

        string Report(RunningCount count) => Months.Write(count.Next(reading, organization, today, default).Report);
    }
}
