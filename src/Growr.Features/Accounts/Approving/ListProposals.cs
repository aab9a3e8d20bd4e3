using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts.Approving;

/// <summary>The changes that wait for `confirmProposal` or `rejectProposal`, oldest first.</summary>
[Named("proposals"), Needs(Act.MoveLoans)]
internal sealed record ListProposals : ListQuery<Page<WaitingProposal>>
{
    protected override async Task<Page<WaitingProposal>> RunAsync(Call call)
    {
        var rows = await call.Get<InboxProposals>().OpenAsync(call.OwnTenant);
        return await this.PageOfAsync(
            rows, "proposal/", row => $"{row.At.UtcTicks:D20}/{row.Id}", row => ShownAsync(call, row));
    }

    private static async Task<WaitingProposal> ShownAsync(Call call, ProposalRow row)
    {
        var kind = call.Get<InboxProposals>().KindOf(row.Id);
        var text = await kind.DescribeAsync(call, row);
        return new(row.Id, kind.Rule.Name, row.Subject, new(row.ProposedBy), row.At, row.EndsAt,
            text.Title, text.Description, text.Reason);
    }
}

/// <summary>A change that waits for approval.</summary>
/// <param name="Id">ID of the proposal.</param>
/// <param name="Decision">Its kind, as in `soleDecisions`.</param>
/// <param name="Subject">What it is about. A newer proposal of the same kind and subject replaces it.</param>
/// <param name="By">ID of the admin who proposed it.</param>
/// <param name="At">When it was proposed.</param>
/// <param name="EndsAt">When it expires; null if it never does.</param>
/// <param name="Title">What is proposed, in your language.</param>
/// <param name="Description">What would happen, in your language.</param>
/// <param name="Reason">The reason in words; null without one.</param>
internal sealed record WaitingProposal(string Id, string Decision, string Subject, ActorId By, DateTimeOffset At,
    DateTimeOffset? EndsAt, string Title, string Description, string? Reason)
{
    public override string ToString() => Decision;
}
