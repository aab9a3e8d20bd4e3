using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Network.Remote;

namespace Growr.Features.Network.Following;

/// <summary>
/// The loans of a project on another node, without their borrowers, from this node's copy. For 15 seconds after each
/// query, the copy follows the lender at once. When your capital has left, they stay as they were then.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="NewestFirst">True to sort by the month of the payout, instead of by reference.</param>
[Named("remoteLoans"), Needs(Act.HandleIntents), ForKeys(ApiRight.ReadInvestments)]
internal sealed record ListRemoteLoans(string Id, bool NewestFirst = false) : ListQuery<Page<FundedLoan>>
{
    protected override async Task<Page<FundedLoan>> RunAsync(Call call)
    {
        var deal = await call.DealAsync(Id);
        if (deal.State.Kept is { IsFunded: true })
            call.Get<LiveLoans>().NoteLook(deal);
        var books = call.Get<FollowedBooks>();
        return await this.ReadAsync<FundedLoan>(ListFundedLoans.PrefixOf(NewestFirst), async (after, size) =>
        {
            var loans = NewestFirst
                ? await books.NewestLoansAsync(deal.LoansAt, deal.ProjectKey, after, size + 1)
                : await books.LoansAsync(deal.LoansAt, deal.ProjectKey, after, size + 1);
            return (loans.Take(size).ToList(), loans.Count > size);
        }, loan => NewestFirst ? FollowedBooks.PositionOf(loan.PaidOutIn, loan.LoanRef) : loan.LoanRef);
    }
}
