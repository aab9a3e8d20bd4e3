using System.Diagnostics;
using System.Text.Json;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Core.Wording;

namespace Growr.Features.Accounts.Approving;

/// <summary>
/// What a feature supplies to <see cref="Proposals"/>. If the feature adds an instance to the node, the kind is listed,
/// confirmed and rejected in the inbox. Any other kind is decided only by commands of its own.
/// </summary>
/// <typeparam name="TChange">What the admins agree on. It is stored as JSON.</typeparam>
internal abstract class ProposalKind<TChange>(ApprovalRule rule) : IProposalKind where TChange : class
{
    public ApprovalRule Rule => rule;

    /// <summary>Its proposals are stored under this name, so two kinds need different ones.</summary>
    public virtual string Name => rule.Name;

    /// <summary>Null if a proposal waits until it is decided.</summary>
    public virtual TimeSpan? Lifetime => TimeSpan.FromDays(14);

    /// <summary>The letter that all admins get when a change is proposed.</summary>
    public virtual Notice? ProposedNotice => null;

    /// <summary>The letter that all admins get when a change is made.</summary>
    public virtual Notice? DoneNotice => null;

    /// <summary>The answer to a command that names a proposal which is not open.</summary>
    public virtual RefusedError NotOpen => Proposals.NotOpen;

    /// <summary>The ID of a new proposal. The inbox finds the kind by its beginning.</summary>
    public virtual string IdOf(Call call, TChange change) => $"{Name}-{call.NewId("proposal")}";

    /// <summary>Everything that the second admin needs to know to decide in the inbox.</summary>
    public virtual Task<ProposalText> DescribeAsync(Call call, Words T, TChange change) =>
        throw new UnreachableException($"The inbox does not decide {Name}.");

    /// <summary>False for a change that is made at once, without notices, and leaves an open proposal alone.</summary>
    public virtual Task<bool> NeedsApprovalAsync(Call call, TChange change) => Task.FromResult(true);

    /// <summary>Refuses a change that cannot be proposed or confirmed now. It does not run for a repeat.</summary>
    public virtual Task CheckAsync(Call call, TChange change) => Task.CompletedTask;

    /// <summary>The change on which two admins agree; null if the second replaces the proposal.</summary>
    public virtual TChange? Combine(TChange proposed, TChange sent) =>
        ProposalJson.Write(proposed) == ProposalJson.Write(sent) ? sent : null;

    /// <summary>Makes a change to tables, in the unit of work that ends its proposal.</summary>
    public virtual Task StoreAsync(AccountsDb db, Call call, Agreed<TChange> agreed) => Task.CompletedTask;

    /// <summary>
    /// Makes any other change. It must be idempotent, since a repeat runs it again after a crash. A refusal opens the
    /// proposal again.
    /// </summary>
    public virtual Task CarryOutAsync(Call call, Agreed<TChange> agreed) => Task.CompletedTask;

    public virtual LoanKey? LoanOf(TChange change) => null;

    /// <summary>True if the change must be proposed with a reason, and has none.</summary>
    public virtual bool LacksReason(TChange change) => false;

    /// <summary>What the audit log notes of each admin's command; null for only what its arguments show.</summary>
    public virtual AuditNote? NoteOf(TChange change) => null;

    /// <summary>What must be the same in a repeat of the command. Passwords are left out.</summary>
    public virtual string[] ContentOf(UseCase command)
    {
        var arguments = JsonSerializer.SerializeToNode<object>(command, ProposalJson.Options)!.AsObject();
        arguments.Remove("password");
        arguments.Remove("secondFactor");
        arguments["approval"]?.AsObject().Remove("password");
        return [$"{command}", arguments.ToJsonString()];
    }

    /// <summary>The request of a borrower or agent as an admin's own change; null if an admin has proposed it.
    /// </summary>
    protected virtual TChange? Adopted(TChange change) => null;

    Task<ProposalText> IProposalKind.DescribeAsync(Call call, ProposalRow row) =>
        DescribeAsync(call, Words.Of(call.Caller.Language), row.Opened<TChange>(call.Keys).Change);

    async Task IProposalKind.ConfirmAsync(Call call, string subject, string id)
    {
        var proposals = call.Get<Proposals>();
        // A borrower or agent is not one of the two persons, so the admin who agrees is only the first.
        if (await proposals.FindAsync(call, this, subject) is { } open && Adopted(open.Change) is { } adopted)
            await proposals.SubmitAsync(call, this, subject, adopted, id);
        else
            await proposals.ConfirmAsync(call, this, subject, id);
    }

    Task IProposalKind.RejectAsync(Call call, string subject, string id) =>
        call.Get<Proposals>().RejectAsync(call, this, subject, id);
}

/// <param name="Title">What is proposed, and whom it is about.</param>
/// <param name="Description">What would happen.</param>
/// <param name="Reason">As the first admin has typed it.</param>
internal sealed record ProposalText(string Title, string Description, string? Reason = null);
