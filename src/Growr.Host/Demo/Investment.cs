using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Ledgers;

namespace Growr.Host.Demo;

/// <summary>The senior capital that the demo's investor has in a project.</summary>
internal sealed class Investment(Stage stage, ProjectKey project, IntentId intent, Caller investor)
{
    /// <summary>The investor is invited, both sides sign the contract, and the money arrives.</summary>
    public static async Task<Investment> MakeAsync(Stage stage, ProjectKey project, Caller investor, string password)
    {
        var amount = Shillings.Of(100_000);
        var intent = (await stage.DoAsync(stage.Admin, new InviteInvestor(project, investor.User))).Intent.Id;
        var contract = await stage.DoAsync(investor, new AcceptInvitation(
            intent, new() { Amount = amount, SourceId = Source, InvestorAddress = "0110 2233 4455" }));
        await stage.DoAsync(investor, new SignContract(intent, contract.Hash, password));
        await stage.DoAsync(stage.Admin, new CountersignContract(intent, contract.Hash));
        await stage.DoAsync(stage.Admin, new Fund(project, new IncomingFunding
        {
            SourceId = Source,
            IntentId = intent.Value,
            Amount = amount,
            Proof = "RF18 LAKESIDE 1",
            ValueDate = stage.Today,
        }));
        return new Investment(stage, project, intent, investor);
    }

    /// <summary>Pays what the capital has earned until today, and the investor confirms it.</summary>
    public async Task PayYieldAsync()
    {
        var plan = await stage.AskAsync(stage.Admin, new PlanRepayment(project));
        var paid = await stage.DoAsync(stage.Admin, new Refund(project, new OutgoingFunding
        {
            SourceId = Source,
            IntentId = intent.Value,
            Kind = FundingKind.Yield,
            Amount = plan!.Lines.Single(line => line.IntentId == intent.Value).Yield,
            Proof = $"YIELD {stage.Today:yyyy-MM}",
            ValueDate = stage.Today,
        }));
        await stage.DoAsync(investor, new ConfirmRefundReceived(intent, paid.Row.Amount, stage.Today, paid.Row.Key));
    }

    private const string Source = "investor";
}
