using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;

namespace Growr.Features.Accounts.Approving;

/// <summary>
/// A kind of proposal that waits in the shared table, and is confirmed or rejected in the inbox. Its feature adds one
/// instance to the node. Each such kind needs a rule of its own, since it is stored under the rule's name.
/// </summary>
internal abstract class InboxProposalKind<TChange>(ApprovalRule rule) : ProposalKind<TChange>(rule), IInboxProposalKind
    where TChange : class
{
    public override TimeSpan? Lifetime => TimeSpan.FromDays(14);

    /// <summary>Everything that the second admin needs to know to decide.</summary>
    public abstract Task<ProposalText> DescribeAsync(Call call, Words T, TChange change);

    public sealed override async Task<Proposal<TChange>?> ReadAsync(AccountsDb db, Call call, string subject) =>
        await RowAsync(db, call, subject) is { } row
            ? new(subject, ChangeIn(call, row), new(row.ProposedBy), row.At, row.Id)
            : null;

    public sealed override async Task WriteAsync(AccountsDb db, Call call, Proposal<TChange> proposal)
    {
        var id = proposal.Id ?? $"{Rule.Name}-{call.NewId("proposal")}";
        var box = call.Keys.SealProposal(id, proposal.Change);
        await RemoveAsync(db, call, proposal.Subject);
        db.Add(new InboxProposalRow(call.Tenant.Value, Rule.Name, proposal.Subject, id, box, proposal.By.Value,
            proposal.At, proposal.At + Lifetime));
    }

    public sealed override async Task RemoveAsync(AccountsDb db, Call call, string subject)
    {
        if (await RowAsync(db, call, subject) is { } row)
            db.Remove(row);
    }

    Task<ProposalText> IInboxProposalKind.DescribeAsync(Call call, InboxProposalRow row) =>
        DescribeAsync(call, Words.Of(call.Caller.Language), ChangeIn(call, row));

    /// <summary>The request of a borrower or agent as an admin's own change; null if an admin has proposed it.
    /// </summary>
    protected virtual TChange? Adopted(TChange change) => null;

    async Task IInboxProposalKind.ConfirmAsync(Call call, string subject, string id)
    {
        var proposals = call.Get<Proposals>();
        // A borrower or agent is not one of the two persons, so the admin who agrees is only the first.
        if (await proposals.FindAsync(call, this, subject) is { } open && Adopted(open.Change) is { } adopted)
            await proposals.SubmitAsync(call, this, subject, adopted, id);
        else
            await proposals.ConfirmAsync(call, this, subject, id);
    }

    Task IInboxProposalKind.RejectAsync(Call call, string subject, string id) =>
        call.Get<Proposals>().RejectAsync(call, this, subject, id);

    private ValueTask<InboxProposalRow?> RowAsync(AccountsDb db, Call call, string subject) =>
        db.FindAsync<InboxProposalRow>(call.Tenant.Value, Rule.Name, subject);

    private static TChange ChangeIn(Call call, InboxProposalRow row) =>
        call.Keys.OpenProposal<TChange>(row.Id, row.Change);
}

/// <param name="Title">What is proposed, and whom it is about.</param>
/// <param name="Description">What would happen.</param>
/// <param name="Reason">As the first admin has typed it.</param>
internal sealed record ProposalText(string Title, string Description, string? Reason = null);
