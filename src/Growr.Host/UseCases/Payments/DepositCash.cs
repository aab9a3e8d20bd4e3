using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Host.UseCases.Payments;

/// <summary>Enters cash that was brought to the bank: your own, or for admins also that of others.</summary>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Reference">The bank's reference for the deposit. Each counts once.</param>
/// <param name="AgentId">The person whose cash it was, also one who has left; by default yourself.</param>
[Needs(Act.CollectCash)]
internal sealed record DepositCash(Money Amount, string Reference, ActorId? AgentId = null) : Command<CashFloatOf>
{
    protected override async Task<CashFloatOf> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var (tenant, reference, person) = (call.OwnTenant, Input.Words(Reference), AgentId ?? call.User);
        if (person != call.User && !call.May(Act.MoveLoans))
            throw RefusedError.NotFound("No such agent.");
        var (id, key, entities) = (CashFloat.IdOf(tenant, person), call.NewId("deposit"), call.Node.Entities);
        // One slip is one person's deposit: the float knows what was said of it for the same person.
        var slip = ProofIds.Of(tenant, ProofIds.CashDeposit, reference);
        (await entities.Send(new ProofCommands.ClaimProof(slip, new(Ids.NewRandom()), call.User, $"{id}"))).OrThrow();
        var reply = await entities.Send(new CashFloatCommands.DepositCash(
            id, call.Command, call.User, key, Amount, reference, await call.TodayAsync(),
            (await CashMovements.ReadAsync(call)).NetOf(person, Amount.Currency)));
        // What was not a deposit leaves the slip to its owner.
        if (reply is Replies.Refused && !(await CashMovements.DepositsAsync(call, person)).Any(IsOfSlip))
            (await entities.Send(new ProofCommands.ReleaseProof(slip, new(Ids.NewRandom()), call.User, $"{id}")))
                .OrThrow();
        reply.OrThrow();
        var floats = await (await CashMovements.ReadAsync(call)).OfAsync(person);
        return floats.First(one => one.Held.Currency == Amount.Currency);

        bool IsOfSlip(CashDeposit deposit) =>
            Actors.Common.Reference.Canonical(deposit.Reference) == Actors.Common.Reference.Canonical(reference);
    }
}
