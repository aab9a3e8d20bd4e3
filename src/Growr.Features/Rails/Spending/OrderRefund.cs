using Growr.Actors.Funding;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Funding;
using Growr.Features.Rails.Watching;

namespace Growr.Features.Rails.Spending;

/// <summary>
/// Holds money for an investor, up to what `planRepayment` gives them. Another admin sends it with `sendPayout` to the
/// `investorAddress` of the intent, and it is entered as paid back when it has left. `settlePayout` withdraws it.
/// </summary>
/// <param name="IntentId">ID of the intent that is repaid.</param>
/// <param name="Amount">The amount, more than zero, in the project's currency.</param>
/// <param name="Kind">PRINCIPAL or YIELD; by default PRINCIPAL.</param>
[Needs(Act.HandleFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record OrderRefund(IntentId IntentId, Money Amount, FundingKind? Kind = null)
    : Command<SentMoney>
{
    protected override async Task<SentMoney> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization);
        var key = new PaymentKey(call.NewKey("refund"));
        var kind = Kind ?? FundingKind.Principal;
        if (await call.FindWalletPayoutAsync(key) is { View.Order: var first } known)
            return (first.Refund!.IntentId, first.Amount, first.Refund.Kind) == (IntentId, Amount, kind)
                ? await call.ShowAsync(known)
                : throw RefusedError.CommandReused;
        if (await call.Node.Intents.Find(call.OwnTenant, IntentId) is not { Contract.Commitment: var terms } intent)
            throw RefusedError.NotFound("No such intent.");
        var account = await call.AccountAsync(intent.ProjectKey);
        var source = account.Sources.First(one => one.Source.Id == terms.SourceId).Source;
        var wallet = await call.PayingWalletAsync(call.Get<Wallets>().On(source.NetworkName))
            ?? throw SpendingAccess.NoWallet;
        var order = new WalletOrder(wallet.Kind.Name, intent.ProjectKey, Amount, await call.TodayAsync(), null,
            new(IntentId, source.Id, kind, await call.RefundSumsAsync(account, source.Id))
            {
                AccountChanges = intent.AccountChanges,
            });
        var row = await call.NewRowAsync(wallet, WalletPayout.IdOf(call.Tenant, key), order, $"{IntentId} {kind}");
        return await call.InTurnAsync(new(call.Tenant, wallet.Kind), row, () => Task.FromResult<IWalletPayoutCommand>(
            new WalletPayoutCommands.Order(row.Entity(), call.Command, call.User, order, null)));
    }
}
