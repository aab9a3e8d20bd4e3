using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
using Growr.Features.Notifications;

namespace Growr.Features.Guarantees;

/// <summary>
/// The guarantees of up to 100 loans that wait for the office: for news that no text message has brought within a day,
/// for the confirmation of a card, for a refund, or for one that must come back.
/// </summary>
[Named("guaranteeTasks"), Needs(Act.MoveLoans)]
internal sealed record ListGuaranteeTasks : Query<IReadOnlyList<GuaranteeShown>>
{
    protected override async Task<IReadOnlyList<GuaranteeShown>> RunAsync(Call call)
    {
        var waiting = GuaranteeAccess.Waiting(LoanWaits.Guarantor) with { Limit = LoansMax };
        var guarantors = call.Get<Guarantors>();
        var tasks = new List<GuaranteeShown>();
        foreach (var entry in (await call.Node.ListsAsync(call.OwnTenant)).Rows(Tables.Loans, waiting).ToList())
        {
            var loan = await call.LoanAsync(entry.Key);
            foreach (var guarantee in (await guarantors.OfAsync(call.Tenant, loan.Key))!.Guarantees)
            {
                var untold = await IsLeftToOfficeAsync(call, guarantee) ? guarantee.Untold : null;
                if (untold is not null || guarantee.AwaitsConfirmation || guarantee.IsGivingUp
                    || (guarantee.Figures.Due.IsPositive && guarantee.Status != GuaranteeStatus.Running)
                    || (guarantee.Figures.Refund.IsPositive && loan.PayoutUnderWay is null))
                    tasks.Add(await GuaranteeShown.OfAsync(call, new(loan, guarantee with { Untold = untold })));
            }
        }
        return tasks;
    }

    private static async Task<bool> IsLeftToOfficeAsync(Call call, GuaranteeView guarantee) =>
        guarantee.Untold is { At: var since }
        && (call.Now >= since + TextQueue.NewsFor
            || await call.Get<Guarantors>().FindAsync(call.Tenant, guarantee) is not { } person
            || !call.Get<TextQueue>().Reaches(person));

    private const int LoansMax = 100;
}
