using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Funding;
using Growr.Features.Investing;

namespace Growr.Host.Demo;

/// <summary>The senior capital that the demo's investor has in a project.</summary>
internal sealed class Investment(Stage stage, ProjectKey project, IntentId intent, IDemoInvestor investor)
{
    /// <summary>The ID of the senior source, which pages show as its name.</summary>
    public const string Source = "Investors";

    public const string Message = "We invest in small businesses around Lake Victoria.";

    public static CommitmentForm CommitmentOf(Money amount) =>
        new() { Amount = amount, SourceId = Source, InvestorAddress = "0110 2233 4455" };

    /// <summary>Both sides sign the contract, and the money arrives.</summary>
    public static async Task<Investment> MakeAsync(
        Stage stage, ProjectKey project, IDemoInvestor investor, Money amount)
    {
        var (intent, contractHash) = await investor.SignAsync(stage, project, amount);
        await stage.DoAsync(stage.Treasurer, new CountersignContract(intent, contractHash));
        await stage.DoAsync(stage.Admin, new Fund(project, new IncomingFunding
        {
            SourceId = Source,
            IntentId = intent.Value,
            Amount = amount,
            Proof = $"CAPITAL {stage.Today:yyyy-MM}",
            ValueDate = stage.Today,
        }));
        return new Investment(stage, project, intent, investor);
    }

    /// <summary>Pays the yield until today or the whole principal, and the investor confirms it.</summary>
    public async Task PayAsync(FundingKind kind)
    {
        var plan = await stage.AskAsync(stage.Admin, new PlanRepayment(project));
        var owed = plan!.Lines.Single(line => line.IntentId == intent.Value);
        var paid = await stage.DoAsync(stage.Admin, new Refund(project, new OutgoingFunding
        {
            SourceId = Source,
            IntentId = intent.Value,
            Kind = kind,
            Amount = kind == FundingKind.Yield ? owed.Yield : owed.Principal,
            Proof = $"{kind} {stage.Today:yyyy-MM}".ToUpperInvariant(),
            ValueDate = stage.Today,
        }));
        await investor.ConfirmAsync(intent, paid.Row);
    }
}
