using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Cash that a person has brought to the bank, oldest first: your own, or for admins that of anybody in their
/// organization. Reversed deposits are only in `cashEntries`.
/// </summary>
/// <param name="AgentId">The person; by default yourself.</param>
[Named("cashDeposits"), Needs(Act.CollectCash)]
internal sealed record ListCashDeposits(ActorId? AgentId = null) : ListQuery<Page<CashDeposit>>
{
    protected override async Task<Page<CashDeposit>> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var person = AgentId ?? call.User;
        if (person != call.User && !call.May(Act.MoveLoans))
            return this.EmptyPage<CashDeposit>();
        var deposits = await CashMovements.DepositsAsync(call, person);
        return this.PageOf(deposits.Index(), "deposit/", one => $"{one.Index:D10}", one => one.Item);
    }
}
