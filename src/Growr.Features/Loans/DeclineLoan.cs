using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>Declines a loan in status DRAFT.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), ForKeys(ApiRight.DecideLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record DeclineLoan(LoanKey Key, string Reason) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        var reason = await call.ReasonAsync(Key, Reason);
        if (call.Caller.Key is not null && call.Organization.Committee is not null)
        {
            using var hearing = await Hearing.BeginAsync(call, Key);
            if (!await hearing.IsAnsweredByLoanAsync() && hearing.VotesFor(hearing.Offer) > 0)
                throw new RefusedError(Hearing.NotByKey);
        }
        return await call.DecideAsync(Key, (id, _) => new LoanCommands.Decline(id, call.Command, call.User, reason));
    }
}
