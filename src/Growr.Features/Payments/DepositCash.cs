using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Enters cash that was brought to the bank: your own, or for admins also that of others.</summary>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Reference">The bank's reference for the deposit. Each counts once.</param>
/// <param name="AgentId">The person whose cash it was, also one who has left; by default yourself.</param>
/// <param name="ValueDate">The day of the deposit; by default the business date. Not in the future.</param>
[Needs(Act.CollectCash), Essential]
internal sealed record DepositCash(Money Amount, string Reference, ActorId? AgentId = null, DateOnly? ValueDate = null)
    : Command<CashFloatOf>
{
    protected override async Task<CashFloatOf> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var (tenant, reference, person) = (call.OwnTenant, Input.Words(Reference), AgentId ?? call.User);
        if (person != call.User && !call.May(Act.MoveLoans))
            throw RefusedError.NotFound("No such agent.");
        // A deposit that never happened would go unnoticed among days that were reconciled long ago.
        if (ValueDate is { } day && person == call.User
            && (!call.May(Act.MoveLoans) || call.Organization.ApprovalPolicy == ApprovalPolicy.Strict)
            && ValueDates.Fault(day, await call.TodayAsync(), isCashTaken: true) is { } fault
            && !await call.Node.Entities.HasDone(call.FloatOf(person), call.Command))
            throw new RefusedError(fault);
        await call.EnterSlipAsync(reference, new CashFloatCommands.DepositCash(
            CashFloat.IdOf(tenant, person), call.Command, call.User, call.NewId("deposit"), Amount, reference,
            await call.TodayAsync(), (await CashMovements.ReadAsync(call)).NetOf(person, Amount.Currency))
        {
            ValueDate = ValueDate,
        });
        var floats = await (await CashMovements.ReadAsync(call)).OfAsync(person);
        return floats.First(one => one.Held.Currency == Amount.Currency);
    }
}
