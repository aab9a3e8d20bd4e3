using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Notifications;

namespace Growr.Features.Guarantees;

/// <summary>
/// The guarantees that wait for the office: those of up to 100 loans for the confirmation of a card, for a refund, or
/// for one that must come back, and as many for news that no text message has brought within a day.
/// </summary>
[Named("guaranteeTasks"), Needs(Act.MoveLoans)]
internal sealed record ListGuaranteeTasks : Query<IReadOnlyList<GuaranteeShown>>
{
    protected override async Task<IReadOnlyList<GuaranteeShown>> RunAsync(Call call)
    {
        var lists = await call.Node.ListsAsync(call.OwnTenant);
        var waiting =
            from what in (LoanWaits[])[LoanWaits.GuarantorAction, LoanWaits.Guarantor]
            from entry in lists.Rows(Tables.Loans, GuaranteeAccess.Waiting(what) with { Limit = LoansMax })
            select entry.Key;
        var guarantors = call.Get<Guarantors>();
        var tasks = new List<GuaranteeShown>();
        foreach (var key in waiting.Distinct().ToList())
        {
            var loan = await call.LoanAsync(key);
            foreach (var guarantee in (await guarantors.OfAsync(call.Tenant, loan.Key))!.Guarantees)
            {
                var given = new GivenGuarantee(loan, guarantee.WithUntold(await LeftToOfficeAsync(call, guarantee)));
                if (given.Tasks() is not [])
                    tasks.Add(await GuaranteeShown.OfAsync(call, given));
            }
        }
        return tasks;
    }

    private static async Task<List<UntoldNews>> LeftToOfficeAsync(Call call, GuaranteeView guarantee)
    {
        var getsTexts = guarantee.Untold is not null
            && await call.Get<Guarantors>().FindAsync(call.Tenant, guarantee) is { } person
            && call.Get<TextQueue>().Reaches(person);
        return guarantee.AllUntold().FindAll(untold => !getsTexts || call.Now >= untold.At + TextQueue.NewsFor);
    }

    private const int LoansMax = 100;
}
