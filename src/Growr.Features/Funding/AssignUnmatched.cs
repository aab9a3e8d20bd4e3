using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>Assigns unmatched money to a source. It earns from today on.</summary>
[Needs(Act.HandleFunding), OnRepeat(Repeat.RunAgain)]
internal sealed record AssignUnmatched(
    ProjectKey ProjectKey, FundingKey FundingKey, string SourceId, IntentId? IntentId = null) : Command<FundingRowView>
{
    protected override async Task<FundingRowView> RunAsync(Call call)
    {
        var account = await call.AccountAsync(ProjectKey);
        var entry = new HandEntry.FundingConfirmation(call.FundsOf(ProjectKey), FundingKey);
        return await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, account));
    }

    private async Task<FundingRowView> SendAsync(Call call, FundingView account)
    {
        var entry = account.Rows.FirstOrDefault(one => one.Row.Key == FundingKey)?.Row
            ?? throw RefusedError.NotFound("No such entry.");
        var intent = await call.IntentOfAsync(account, IntentId?.Value ?? entry.IntentId);
        FundingAccess.CheckInvestor(intent, entry.InvestorRef, "intentId");
        var assigned = await call.Node.Funding.Assign(new FundingCommands.AssignUnmatched(
            call.FundsOf(ProjectKey), call.Command, call.User, FundingKey, Input.Id(SourceId), IntentId?.Value)
        {
            InvestorRef = intent?.Investor.Value,
            ContractHash = FundingAccess.SignedHash(intent),
            Agreed = FundingAccess.AgreedBy(intent, account.Currency),
            Loans = await call.SumsForAsync(account, SourceId, intent?.Id.Value),
        });
        assigned.Reply.OrThrow();
        return await call.ShownAsync(ProjectKey, FundingKey, IntentId?.Value ?? entry.IntentId);
    }
}
