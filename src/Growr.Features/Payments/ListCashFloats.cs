using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>
/// Cash that was collected, given back and brought to the bank: for agents their own, for admins that of everybody in
/// their organization.
/// </summary>
[Named("cashFloats"), Needs(Act.CollectCash), Costly]
internal sealed record ListCashFloats : ListQuery<Page<CashFloatOf>>
{
    protected override async Task<Page<CashFloatOf>> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var (moved, floats) = (await CashMovements.ReadAsync(call), new List<CashFloatOf>());
        foreach (var person in call.May(Act.MoveLoans) ? moved.People : [call.User])
            floats.AddRange(await moved.OfAsync(person));
        return this.PageOf(floats, "float/", one => $"{one.AgentId}/{one.Held.Currency}");
    }
}
