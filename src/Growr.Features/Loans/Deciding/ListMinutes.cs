using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Features.Loans;

/// <summary>
/// The applications that people have voted on, approved or declined in a period, each as it was at the period's end.
/// For admins and auditors.
/// </summary>
/// <param name="From">The first day.</param>
/// <param name="Until">The last day, at most a year later.</param>
[Named("minutes"), Needs(Act.DecideLoans), ForKeys(ApiRight.DecideLoans), Costly]
internal sealed record ListMinutes(DateOnly From, DateOnly Until) : ListQuery<Page<Minute>>
{
    protected override async Task<Page<Minute>> RunAsync(Call call)
    {
        if (!Calendar.IsBusinessDate(From) || Until < From || Until > From.AddYears(1))
            throw RefusedError.Invalid("until", "Give a period of one day to one year.");
        var applied = new RowQuery { Order = "applied_on" }
            .Where("applied_on", ">=", From.AddDays(-ProjectValidation.DecisionDaysMax))
            .Where("applied_on", "<=", Until);
        var keys = (await call.Node.ListsAsync(call.Tenant)).Rows(Tables.Loans, applied).Select(loan => loan.Key);
        var dayOf = await call.Node.Dates.DaysOfAsync(call.Organization);
        var decided =
            from all in Minute.EventsOf(call, keys)
            let events = all.Where(one => one is LoanApplied || DayOf(one) <= Until).ToList()
            where events.Exists(one => IsDecision(one) && DayOf(one) >= From)
            select events;
        return await this.PageOfAsync([.. decided], "minute/",
            (List<ILoanEvent> events) => $"{events[0].Meta.At.UtcTicks}/{events[0].LoanKey}",
            events => Minute.OfAsync(call, events));

        DateOnly DayOf(ILoanEvent happened) => happened switch
        {
            VoteCast vote => vote.On,
            OfferChanged offer => offer.On,
            ApprovalBegun begun => begun.On,
            LoanApproved approved => approved.On,
            _ => dayOf(happened.Meta.At),
        };
    }

    private static bool IsDecision(ILoanEvent happened) =>
        happened is VoteCast or ApprovalBegun or LoanCancelled { Cause: CancelCause.Declined };
}
