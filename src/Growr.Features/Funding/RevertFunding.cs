using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>Reverses an entry, once, by adding another one. Money from a wallet is then unmatched again.</summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="FundingKey">The entry: `key` of its row in `fundingEntries`.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="EnteredWrongly">True if the money did arrive but was entered for the wrong purpose: its reference can
/// then be used again. False for money that bounced.</param>
[Needs(Act.HandleFunding)]
internal sealed record RevertFunding(
    ProjectKey ProjectKey, FundingKey FundingKey, string Reason, bool EnteredWrongly = false) : Command<FundingRowView>
{
    protected override async Task<FundingRowView> RunAsync(Call call)
    {
        var (account, today) = (await call.AccountAsync(ProjectKey), await call.TodayAsync());
        var entry = new HandEntry.FundingReversal(call.FundsOf(ProjectKey), FundingKey);
        return await call.Get<HandEntries>().EnterAsync(call, entry, () => SendAsync(call, account, today));
    }

    private async Task<FundingRowView> SendAsync(Call call, FundingView account, DateOnly today)
    {
        var (funds, key, reverted) = (call.FundsOf(ProjectKey), call.NewEntry(), RowOf(FundingKey));
        // A repeat has the day of the first time.
        (await call.Node.Funding.Send(new FundingCommands.Revert(
            funds, call.Command, call.User, key, FundingKey, Input.Words(Reason), RowOf(key)?.ValueDate ?? today)))
                .OrThrow();
        var entry = await call.ShownAsync(ProjectKey, key, reverted?.IntentId);
        // Money that was assigned to another network holds its proof on both.
        if (EnteredWrongly)
            foreach (var network in Enum.GetValues<FundingNetwork>())
                await call.ReleaseProofAsync($"{network}", reverted!.Proof, $"{funds}/{FundingKey}");
        return entry;

        FundingRow? RowOf(FundingKey wanted) => account.Rows.FirstOrDefault(one => one.Row.Key == wanted)?.Row;
    }
}
