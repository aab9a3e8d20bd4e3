using Growr.Actors.Rails;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Wording;
using Growr.Features.Loans;

namespace Growr.Features.Rails;

/// <summary>Ends a prompt that its provider calls paid. Nothing else shows that this money may be missing.</summary>
internal sealed class PromptDismissalProposal() : ProposalKind<PromptDismissal>(ApprovalRule.DismissingPrompt)
{
    public static readonly PromptDismissalProposal Kind = new();

    public override async Task<ProposalText> DescribeAsync(Call call, Words T, PromptDismissal change)
    {
        var facts = (await PromptAsync(call, change)).Facts;
        var number = await call.Get<BorrowerTexts>().NumberAsync(await call.LoanAsync(facts.LoanKey));
        return new(
            T["Payment {0} of {1} is to be taken off the list", change.Code, facts.Amount],
            T["The provider calls it paid. Confirm this only if loan {0} has the money, or the statement lacks it.",
                number],
            change.Reason);
    }

    public override PromptDismissal Combine(PromptDismissal proposed, PromptDismissal sent) => proposed;

    public override bool LacksReason(PromptDismissal change) => change.Reason is null;

    public override AuditNote NoteOf(PromptDismissal change) => new(change.Code);

    public override async Task CheckAsync(Call call, PromptDismissal change)
    {
        if ((await PromptAsync(call, change)).Prompt != PromptStatus.PaidWithoutReceipt)
            throw new RefusedError(Codes.IllegalState, "This money does not wait for a decision. Read the list again.");
    }

    public override async Task CarryOutAsync(Call call, Agreed<PromptDismissal> agreed)
    {
        var id = Expected.IdOf(call.Tenant, agreed.Change.Code);
        (await call.Node.Entities.Send(new ExpectedCommands.EndPrompt(id, call.Command, call.User))).OrThrow();
    }

    private static async Task<ExpectedView> PromptAsync(Call call, PromptDismissal change) =>
        await call.Node.Entities.Query<ExpectedView>(new GetExpected(Expected.IdOf(call.OwnTenant, change.Code)))
        ?? throw RefusedError.NotFound("No such payment.");
}

internal sealed record PromptDismissal(string Code, string? Reason);
