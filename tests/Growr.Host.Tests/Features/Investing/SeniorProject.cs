using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Payments;
using Growr.Features.Projects;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Host.Tests.Web.Portals.Forms;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Investing;

/// <summary>An office's only money: 200,000 of its own, and 400,000 of senior capital at 10 %.</summary>
internal sealed record SeniorProject(Scene Scene, Caller Investor, IntentId Intent)
{
    public Lender Lender => Scene.Lender;

    public ProjectKey Key => Lender.Project;

    public static async Task<SeniorProject> OpenAsync(PortalNode node)
    {
        var scene = await new Scene(new FormWalk(), node, await FoundAsync(node.Api.Gate)).OpenAsync();
        var (lender, investor) = (scene.Lender, await scene.JoinAsync(UserType.Investor));
        await lender.PostAsync(
            new Refund(lender.Project, new() { SourceId = "own", Amount = Kes("99800000"), ValueDate = scene.Today }));
        var own = (await lender.AskAsync(new GetProject(lender.Project)))!.Funding[0].Source;
        await lender.DoAsync(new AddProjectFunding(lender.Project, own with
        {
            Id = "senior",
            Tranche = Tranche.Senior,
            InterestRate = RateE4.FromPercent(10),
            LeverageFactor = FactorE4.Parse("4"),
        }));
        var intent = (await lender.DoAsync(new InviteInvestor(lender.Project, investor.User))).Intent.Id;
        var contract = await lender.DoAsync(new AcceptInvitation(
            intent, new() { Amount = Kes("400000"), SourceId = "senior", InvestorAddress = "0110 22" }), investor);
        await lender.DoAsync(new SignContract(intent, contract.Hash, ApiClient.Password), investor);
        var project = new SeniorProject(scene, investor, intent);
        await lender.DoAsync(project.PayIn("400000", "IN-1"));
        return project;
    }

    public Fund PayIn(string amount, string reference) => new(Key, new()
    {
        SourceId = "senior",
        IntentId = Intent.Value,
        Amount = Kes(amount),
        Proof = reference,
        ValueDate = Scene.Today,
    });

    public Refund PayBack(FundingKind kind, string amount, string reference) => new(Key, new()
    {
        SourceId = "senior",
        IntentId = Intent.Value,
        Kind = kind,
        Amount = Kes(amount),
        Proof = reference,
        ValueDate = Scene.Today,
    });

    public async Task EnterAsync(CashEntryKind kind, string amount)
    {
        var entry = await Lender.DoAsync(
            new ProposeManualEntry(kind, PaymentRail.Bank, Kes(amount), $"{kind} {amount}", Scene.Today));
        await Lender.DoAsync(new ConfirmCashEntry(entry.Key), Lender.SecondAdmin);
    }
}
