using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Enters money that was paid back to an investor, up to what `planRepayment` gives them. For money that has left in
/// another order there is `proposeRefund`.
/// </summary>
[Needs(Act.HandleFunding), Essential]
internal sealed record Refund(ProjectKey ProjectKey, OutgoingFunding Funding) : Command<FundingRowView>
{
    protected override async Task<FundingRowView> RunAsync(Call call)
    {
        var (account, key) = (await call.AccountAsync(ProjectKey), call.NewEntry());
        await call.IntentOfAsync(account, Funding.IntentId);
        await call.CheckValueDateAsync(Funding.ValueDate);
        var entry = new HandEntry.Refund(call.FundsOf(ProjectKey), Funding.Proof);
        return await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, account, key));
    }

    private async Task<FundingRowView> SendAsync(Call call, FundingView account, FundingKey key)
    {
        (await call.Node.Funding.Send(new FundingCommands.Refund(
            call.FundsOf(ProjectKey), call.Command, call.User, key, Funding.SourceId, Funding.Amount, Funding.Kind,
            Funding.IntentId, Funding.Proof, Funding.ValueDate)
        {
            OfImportedLoans = Funding.OfImportedLoans,
            Loans = await call.UseDepositsAsync(account),
        })).OrThrow();
        return await call.ShownAsync(ProjectKey, key, Funding.IntentId);
    }
}
