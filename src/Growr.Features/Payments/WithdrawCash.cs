using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Enters cash that the office has drawn from the bank, such as for payouts.</summary>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Reference">The bank's reference for the withdrawal. Each counts once.</param>
/// <param name="ValueDate">The day it was drawn; by default the business date. Not in the future.</param>
[Needs(Act.MoveLoans)]
internal sealed record WithdrawCash(Money Amount, string Reference, DateOnly? ValueDate = null) : Command<OfficeCash>
{
    protected override async Task<OfficeCash> RunAsync(Call call)
    {
        var reference = Input.Words(Reference);
        var proposal = await call.EnterDatedAsync(reference, ValueDate, (today, needsApproval) =>
            new CashFloatCommands.WithdrawCash(call.FloatOf(null), call.Command, call.User, call.NewId("withdrawal"),
                Amount, reference, today, ValueDate)
            {
                NeedsApproval = needsApproval,
            });
        return await OfficeCash.ReadAsync(call, Amount.Currency) with { ProposalId = proposal };
    }
}
