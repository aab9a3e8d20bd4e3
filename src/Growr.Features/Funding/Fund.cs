using Growr.Actors.Funding;
using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>
/// Enters money that arrived by bank. What cannot be assigned is kept as UNMATCHED, never refused; what counts gets a
/// signed receipt.
/// </summary>
[Needs(Act.HandleFunding), ForKeys(ApiRight.RecordFunding)]
internal sealed record Fund(ProjectKey ProjectKey, IncomingFunding Funding) : Command<FundingRowView>
{
    protected override async Task<FundingRowView> RunAsync(Call call)
    {
        var (account, key) = (await call.AccountAsync(ProjectKey), call.NewEntry());
        var intent = await call.IntentOfAsync(account, Funding.IntentId);
        FundingAccess.CheckInvestor(intent, Funding.InvestorRef, "funding.investorRef");
        await call.CheckValueDateAsync(Funding.ValueDate);
        var entry = new FundingCommands.Fund(
            call.FundsOf(ProjectKey), call.Command, call.User, key, Funding.SourceId, Funding.Amount, Funding.Kind,
            Funding.InvestorRef ?? intent?.Investor.Value, Funding.IntentId, Funding.Proof, Funding.ValueDate,
            FundingAccess.SignedHash(intent))
        {
            Agreed = FundingAccess.AgreedBy(intent, account.Currency),
            Loans = await call.SumsForAsync(account, Funding.SourceId),
        };
        var purpose = new PlacePurpose(ProjectKey, null, Funding.SourceId, intent?.Id, IsGift: false);
        var money = new HandEntry.Incoming(
            entry.EntityId, purpose, Funding.Amount, Funding.ValueDate, Funding.Proof, Funding.IsSeparate);
        (await call.Get<HandEntries>().EnterAsync(call, money, () => call.Node.Funding.Fund(entry))).Reply.OrThrow();
        return await call.ShownAsync(ProjectKey, key, Funding.IntentId);
    }
}
