using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Ledgers;
using Growr.Actors.Projects;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Funding.TermsProject;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Funding;

public sealed class DueRecordTests
{
    [Fact]
    public void A_date_counts_only_when_it_is_over()
    {
        var project = Example();
        project.GoTo(180);
        Assert.Equal(DueRecord.None, RecordOf(project));
    }

    [Fact]
    public void A_date_on_which_all_investors_were_paid_counts_once_as_kept()
    {
        var project = Example();
        project.GoTo(180);
        Pay(project, "large", times: 2);
        Pay(project, "small", times: 1);
        project.GoTo(181);
        Assert.Equal(new(Due: 1, OnTime: 1, IsOverdue: false), RecordOf(project));
    }

    [Fact]
    public void One_unpaid_investor_spoils_the_date_and_it_stays_spoilt_after_the_payment()
    {
        var project = Example();
        project.GoTo(180);
        Pay(project, "large", times: 2);
        project.GoTo(181);
        Assert.Equal(new(Due: 1, OnTime: 0, IsOverdue: true), RecordOf(project));

        Pay(project, "small", times: 1);
        Assert.Equal(new(Due: 1, OnTime: 0, IsOverdue: false), RecordOf(project));
    }

    [Fact]
    public void Dates_before_any_money_came_earn_no_credit()
    {
        var project = new TermsProject(Terms((30, 0), (60, 0), (360, 100)));
        project.GoTo(70);
        project.PayIn("small", 100_000);
        Assert.Equal(DueRecord.None, RecordOf(project));
    }

    [Fact]
    public void New_terms_keep_the_record_of_the_earlier_ones()
    {
        var project = Example();
        var first = new SeniorEvents.SeniorTermsSet(
            Decisions.Meta(project.DayEnd()), project.View.ProjectKey, project.Standing.Terms, On(0), []);
        project.GoTo(360);
        foreach (var line in project.Account.Plan(On(360)).Lines.Where(line => line.Tranche == Tranche.Senior))
        {
            project.Do(project.Refund(line.IntentId, line.Yield, FundingKind.Yield));
            project.Do(project.Refund(line.IntentId, line.Principal));
        }
        var set = project.Set(Terms((390, 100)));
        var meta = Decisions.Meta(set, Decisions.Now.AddDays(360));
        var second = (SeniorEvents.SeniorTermsSet)Decisions.EventsOf(project.Account.Decide(set, meta))[0];
        var account = project.Account.Apply(second).View();

        Assert.Equal(new(Due: 2, OnTime: 1, IsOverdue: false), DueRecord.Of(account, [first, second], On(400)));
    }

    private static DueRecord RecordOf(TermsProject project) => DueRecord.Of(project.View, [], On(project.Day));

    private static void Pay(TermsProject project, string intent, int times)
    {
        project.Do(project.Refund(intent, Kes(25_000 * times)));
        project.Do(project.Refund(intent, Kes(4_500 * times), FundingKind.Yield));
    }
}
