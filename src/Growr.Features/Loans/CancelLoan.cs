using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Loans;

/// <summary>Cancels a loan before it is paid out. With a `misenteredPayout`, that can wait in `proposals`.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.ApplyForLoans), Essential, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record CancelLoan(LoanKey Key, string Reason) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        call.Needs(Scope.Self, Scope.OnBehalfWithCode);
        var (loan, reason) = (await call.LoanAsync(Key), await call.ReasonAsync(Key, Reason));
        await call.Node.Payments.Lapse(loan);
        if (loan.MisenteredPayout is not { } payout)
            return await call.DecideAsync(Key, (id, _) =>
                new LoanCommands.Cancel(id, call.Command, call.ActorAs(loan.UserDid), reason));
        var change = new LoanCancellation(Key, loan.ProjectKey, payout.PaymentKey, reason, call.May(Act.MoveLoans));
        if (change.IsByAdmin)
            await call.Get<Proposals>().SubmitAsync(call, CancellationProposal.Kind, Key.Value, change);
        else
            await call.Get<Proposals>().RequestAsync(call, CancellationProposal.Kind, Key.Value, change);
        return await call.ShownAsync(Key);
    }

    protected override Task<LoanView> RepeatAsync(Call call) => call.LoanAsync(Key);
}
