using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Casts a voter's vote against a loan, in the place of their earlier vote. The loan stays DRAFT until an admin
/// declines it, enough others agree, or its time ends.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Reason">For the minutes, up to 500 characters.</param>
/// <param name="OfferVersion">That of `applicationReview` when you read it. CONFLICT if somebody has made another offer
/// since.</param>
[Needs(Act.DecideLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record VoteAgainstLoan(LoanKey Key, string Reason, int? OfferVersion = null) : Command<LoanView>
{
    protected override async Task<LoanView> RunAsync(Call call)
    {
        using var hearing = await Hearing.BeginAsync(call, Key);
        var reason = await call.ReasonAsync(Key, Reason);
        if (!await hearing.IsAnsweredByLoanAsync())
        {
            hearing.RequireVersion(OfferVersion);
            if (hearing.VotesFor(hearing.Offer) == 0)
                throw new RefusedError(Hearing.NoVotes);
            if (await hearing.BarAsync(hearing.Offer) is { } bar)
                throw new RefusedError(bar);
        }
        return await call.ChangeAsync(
            new LoanCommands.VoteAgainst(call.IdOf(Key), call.Command, call.User, hearing.Today, reason));
    }
}
