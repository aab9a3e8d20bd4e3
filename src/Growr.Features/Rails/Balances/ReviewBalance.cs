using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;

namespace Growr.Features.Rails.Balances;

/// <summary>
/// Says that you have reviewed the shortfall and the surplus of one of `walletBalances`. Both return to zero, and
/// payouts that were held go on. It posts nothing. A second admin must send this too, or use `confirmProposal`.
/// </summary>
/// <param name="Provider">Name of the rail, such as LIGHTNING.</param>
/// <param name="Token">Such as BTC.</param>
/// <param name="Revision">As you have read it. CONFLICT if another difference has been found since.</param>
/// <param name="Reason">What explains the difference, in words. Whoever proposes this must give it.</param>
[Needs(Act.ManageOrganization), Essential, OnRepeat(Repeat.OwnAnswer, UsesId = true)]
internal sealed record ReviewBalance(string Provider, string Token, int Revision, string? Reason = null)
    : ApprovingCommand<WalletBalance>
{
    protected override async Task<WalletBalance> RunAsync(Call call)
    {
        var seen = await ReadAsync(call);
        var review = new BalanceReview(
            seen.Provider, seen.Balance.Token, Revision, seen.Shortfall, seen.Surplus, Input.OptionalWords(Reason));
        var subject = $"{review.Provider}/{review.Token}";
        await call.Get<Proposals>().SubmitAsync(call, BalanceReviewProposal.Kind, subject, review);
        return await ReadAsync(call);
    }

    protected override Task<WalletBalance> RepeatAsync(Call call) => ReadAsync(call);

    private Task<WalletBalance> ReadAsync(Call call) => call.Get<AccountsStore>().DoAsync(async db =>
        await db.Balances.FindAsync(call.Tenant.Value, Input.Words(Provider), Input.Words(Token)) is { } row
            ? WalletBalance.Of(row)
            : throw new RefusedError(Codes.NotFound, "No such balance has been read."));
}
