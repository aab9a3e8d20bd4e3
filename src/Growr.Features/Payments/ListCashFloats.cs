using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>
/// Cash that was collected, given back and brought to the bank: for agents their own, for admins that of everybody in
/// their organization.
/// </summary>
/// <param name="Branch">Only the cash of the people of this branch.</param>
[Named("cashFloats"), Needs(Act.CollectCash), Costly]
internal sealed record ListCashFloats(int? Branch = null) : ListQuery<Page<CashFloatOf>>
{
    protected override async Task<Page<CashFloatOf>> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var (moved, floats) = (await CashMovements.ReadAsync(call), new List<CashFloatOf>());
        var people = call.May(Act.MoveLoans) ? moved.People : [call.User];
        if (call.ReadBranch(Branch) is { } branch)
        {
            var known = await call.Get<People>().FindAsync(call.Tenant, people);
            people = people.Where(id => (known.GetValueOrDefault(id)?.Branch ?? OfficeLists.HeadOffice) == branch);
        }
        foreach (var person in people)
            floats.AddRange(await moved.OfAsync(person));
        return this.PageOf(floats, "float/", one => $"{one.AgentId}/{one.Held.Currency}");
    }
}
