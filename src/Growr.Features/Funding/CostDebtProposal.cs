using Growr.Actors.Funding;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;

namespace Growr.Features.Funding;

/// <summary>Writes off a project's debt for costs. Costs that come after the proposal stay owed.</summary>
internal sealed class CostDebtProposal() : ProposalKind<CostWriteOff>(ApprovalRule.WritingOffCosts)
{
    public static readonly CostDebtProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, CostWriteOff change)
    {
        var project = (await call.Node.Projects.Find(call.Tenant, change.Project))!;
        return new(
            T["Write off {0} that we owe the investors of {1}", await DebtAsync(call, change), project.Offer.Name],
            T["The investors will see it as their loss."],
            change.Reason);
    }

    // The second admin must read the amount in the inbox.
    public override CostWriteOff? Combine(CostWriteOff proposed, CostWriteOff sent) => null;

    public override async Task CheckAsync(Call call, CostWriteOff change)
    {
        if (!(await DebtAsync(call, change)).IsPositive)
            throw new RefusedError(CostDebt.NothingToWriteOff);
    }

    public override async Task CarryOutAsync(Call call, Agreed<CostWriteOff> agreed)
    {
        var (project, lostCash, reason) = agreed.Change;
        var loans = await call.Get<FundedLoans>().SumsAsync(call.Tenant, await AccountAsync(call, project));
        var writeOff = new MissingCashCommands.WriteOffLostCash(call.FundsOf(project), call.Command, call.User,
            lostCash, call.Get<AccountKeys>().SealReason(call.Tenant, reason), loans);
        (await call.Node.Funding.Send(writeOff)).OrThrow();
        await call.Books.ShowAsync(call.FundsOf(project), (await AccountAsync(call, project)).Version);
    }

    private static async Task<Money> DebtAsync(Call call, CostWriteOff change)
    {
        var account = await AccountAsync(call, change.Project);
        var loans = await call.Get<FundedLoans>().SumsAsync(call.Tenant, account);
        return CostDebt.ToWriteOff(account, loans, change.LostCash);
    }

    private static async Task<FundingView> AccountAsync(Call call, ProjectKey project) =>
        (await call.Node.Funding.Find(call.Tenant, project))!;
}

/// <summary><c>LostCash</c> is all that the project had lost when this was proposed.</summary>
internal sealed record CostWriteOff(ProjectKey Project, Money LostCash, string Reason);
