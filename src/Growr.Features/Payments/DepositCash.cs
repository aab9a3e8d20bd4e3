using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Payments;

/// <summary>Enters cash that was brought to the bank: your own, or for admins also that of others.</summary>
/// <param name="Amount">The amount, more than zero.</param>
/// <param name="Reference">The bank's reference for the deposit. Each counts once.</param>
/// <param name="AgentId">The person whose cash it was, also one who has left; by default yourself.</param>
/// <param name="ValueDate">The day of the deposit; by default the business date. Not in the future.</param>
/// <param name="ReusesReference">True if other money by bank rightly has this reference. It needs `valueDate`. The same
/// amount on the same day is still refused.</param>
/// <param name="BankAccount">The number of the bank account. It is needed if several are open.</param>
[Needs(Act.CollectCash), Essential, OnRepeat(Repeat.RunAgain)]
internal sealed record DepositCash(
    Money Amount, string Reference, ActorId? AgentId = null, DateOnly? ValueDate = null, bool ReusesReference = false,
    int? BankAccount = null)
    : Command<CashFloatOf>
{
    protected override async Task<CashFloatOf> RunAsync(Call call)
    {
        call.Needs(Scope.Any);
        var (tenant, reference, person) = (call.OwnTenant, Input.Words(Reference), AgentId ?? call.User);
        if (person != call.User && !call.May(Act.MoveLoans))
            throw RefusedError.NotFound("No such agent.");
        if (ValueDate is { } day && !call.May(Act.MoveLoans)
            && ValueDates.Fault(day, await call.TodayAsync(), isCashTaken: true) is { } fault
            && !await call.Node.Entities.HasDone(call.FloatOf(person), call.Command))
            throw new RefusedError(fault);
        var collected = (await CashMovements.ReadAsync(call)).NetOf(person, Amount.Currency);
        var account = await call.BankAccountAsync(BankAccount, isAtBank: true, call.FloatOf(person));
        var branch = await call.BranchOfAsync(person);
        Money? reusing = ReusesReference ? Amount : null;
        var proposal = await call.EnterDatedAsync(reference, ValueDate, reusing, (today, needsApproval) =>
            new CashFloatCommands.DepositCash(CashFloat.IdOf(tenant, person), call.Command, call.User,
                call.NewId("deposit"), Amount, reference, today, collected)
            {
                ValueDate = ValueDate,
                NeedsApproval = needsApproval,
                SharesReference = ReusesReference,
                BankAccount = account,
                Branch = branch,
            });
        var floats = await (await CashMovements.ReadAsync(call)).OfAsync(person);
        return floats.First(one => one.Held.Currency == Amount.Currency) with { ProposalId = proposal };
    }
}
