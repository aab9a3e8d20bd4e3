using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>States that an `item` of `alikeCollateral` is none of the others with which it is listed.</summary>
/// <param name="LoanKey">Key of its loan.</param>
/// <param name="Number">Number of the item.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.KeptAnswer)]
internal sealed record ConfirmItemsDiffer(LoanKey LoanKey, int Number) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        await call.LoanAsync(LoanKey);
        var alike = call.Get<AlikeCollateral>();
        foreach (var pair in await alike.PairsAsync(call.Tenant))
            if (pair.First == new LoanItem(LoanKey, Number))
                await alike.ForgetAsync(call.Tenant, pair);
        return true;
    }
}
