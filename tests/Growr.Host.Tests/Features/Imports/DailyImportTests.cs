using Growr.Actors.Common;
using Growr.Features.Imports;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Features.Imports;

public sealed class DailyImportTests(LendingHouse house)
{
    [Theory, InlineData(false, 14), InlineData(true, 11)]
    public async Task A_daily_loan_has_one_instalment_on_each_working_day(bool hasEnd, int days)
    {
        var lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber(), hasProject: false);
        var project = await lender.ProjectAsync("Market", terms => terms with { PeriodUnit = PeriodUnit.Day });
        var weekends =
            new WorkingDays { DueOnDayOff = DueOnDayOff.Next, DaysOff = [Weekday.Saturday, Weekday.Sunday] };
        await lender.DoAsync(new UpdateOrganization(
            new() { WorkingDays = weekends }, (int)house.Node.FindOrganization(lender.Tenant)!.Version));
        var today = (await house.Node.Dates.OfAsync(lender.Tenant))!.Value;
        var sunday = today.AddDays(-(int)today.DayOfWeek);
        var list = "Phone,Loan amount,Date disbursed,Instalments,Principal owed,Next due date,Maturity date\n"
            + $"{(await lender.BorrowerAsync()).Phone},20000,{sunday.AddDays(-6):O},20,14000,{sunday.AddDays(1):O},"
            + (hasEnd ? $"{sunday.AddDays(14):O}" : "");
        var form = ImportForm.Of(new Dictionary<string, string>
        {
            ["dryRun"] = "false",
            ["projectKey"] = $"{project}",
            ["on"] = $"{sunday:O}",
        }.GetValueOrDefault);

        var answer = await lender.ImportLoansAsync(list, form);

        var row = Assert.IsType<LoanImportRow>(Assert.Single(answer.Rows));
        Assert.Null(row.Reason);
        var unpaid = (await lender.LoanAsync(row.LoanKey!.Value)).Schedule.Where(line => line.SettledOn is null);
        Assert.Equal((days, days), (unpaid.Count(), unpaid.DistinctBy(line => line.Due).Count()));
    }
}
