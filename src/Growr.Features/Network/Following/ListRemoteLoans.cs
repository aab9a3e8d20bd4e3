using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Network.Remote;

namespace Growr.Features.Network.Following;

/// <summary>
/// The loans of a project on another node, without their borrowers, for as long as your capital is in it. They come
/// from this node's copy. For 15 seconds after each query, the copy follows the lender at once.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
[Named("remoteLoans"), Needs(Act.HandleIntents)]
internal sealed record ListRemoteLoans(string Id) : ListQuery<Page<FundedLoan>>
{
    protected override async Task<Page<FundedLoan>> RunAsync(Call call)
    {
        // The copy may go on for other investors of this node.
        if (await call.DealAsync(Id) is not { State.Kept.IsFunded: true } deal)
            return this.EmptyPage<FundedLoan>();
        call.Get<LiveLoans>().NoteLook(deal);
        return await this.ReadAsync<FundedLoan>("ref/", async (after, size) =>
        {
            var loans = await call.Get<FollowedBooks>()
                .LoansAsync(deal.OrganizationDid, deal.ProjectKey, after, size + 1);
            return (loans.Take(size).ToList(), loans.Count > size);
        }, loan => loan.LoanRef);
    }
}
