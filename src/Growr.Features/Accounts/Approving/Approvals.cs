using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts.Approving;

/// <summary>
/// Checks that a decision has the approval that its rule and the organization's policy demand. It is asked only while
/// a proposal is open, so that a repeated command still gets its first answer.
/// </summary>
internal sealed class Approvals(UserAccounts users, AdminAccounts admins, Logins logins, SoleDecisions decisions)
{
    /// <summary>For a command that confirms a proposal.</summary>
    /// <param name="call">The call of the person who confirms.</param>
    /// <param name="rule">The decision.</param>
    /// <param name="first">The proposal.</param>
    /// <param name="loan">The loan that it is about, if any.</param>
    /// <exception cref="RefusedError">The caller cannot confirm it.</exception>
    public async Task<Approved> RequireAsync(Call call, ApprovalRule rule, FirstAct first, LoanKey? loan = null)
    {
        if (await RefusalAsync(call, first) is { } refusal)
            throw new RefusedError(refusal);
        if (rule.IfGone is { } gone && !await CountsAsync(first.By))
            throw new RefusedError(gone);
        await call.RequireNoResetAsync();
        if (call.Organization.ApprovalPolicy == ApprovalPolicy.Sole)
            await ProveAsync(call, rule, loan);
        return first.By == call.User ? Approved.Alone : Approved.ByTwo;
    }

    /// <summary>
    /// For a command that both admins send. Without another admin's proposal that counts, the caller's request becomes
    /// the proposal, unless the caller decides alone. One that was begun as the caller's own does not count.
    /// </summary>
    /// <exception cref="RefusedError">The caller cannot confirm it.</exception>
    public async Task<Approved> AgreeAsync(Call call, ApprovalRule rule, FirstAct? first, LoanKey? loan = null)
    {
        if (rule.IsHeldAfterReset)
            await call.RequireNoResetAsync();
        if (first is not null && first.By != call.User && await CountsAsync(first.By)
            && await RefusalAsync(call, first) != ApprovalRule.BegunAsOnePerson)
            return await RequireAsync(call, rule, first, loan);
        var isAlone = call.Organization.ApprovalPolicy == ApprovalPolicy.Sole
            && call.Asked is IApproving { Approval: not null };
        return isAlone ? await RequireAsync(call, rule, FirstAct.At(call.User, call.Now), loan) : Approved.NotYet;
    }

    /// <summary>Why the caller's account cannot confirm what another has proposed; null if it can.</summary>
    public async Task<Refusal?> RefusalAsync(Call call, FirstAct first)
    {
        var author = await admins.FindAsync(first.By);
        var time = author.Former.IsEmpty ? ActTime.Unknown : first.TimeOn(call.Node);
        var caller = await admins.FindAsync(call.User);
        return ApprovalRule.RefusalOf(call.Organization.ApprovalPolicy, author, time, caller);
    }

    /// <summary>An admin's word no longer counts once they were removed, blocked or erased.</summary>
    public async Task<bool> CountsAsync(ActorId admin) =>
        await users.FindAsync(admin) is not { Status: not UserStatus.Active };

    /// <summary>Checks the password of an admin who decides alone, and keeps the reason.</summary>
    public async Task ProveAsync(Call call, ApprovalRule rule, LoanKey? loan = null)
    {
        if (call.Asked is not IApproving { Approval: { } approval })
            throw RefusedError.Invalid("approval", "To decide alone, give your password and a reason.");
        var reason = Input.Words(approval.Reason, "approval.reason");
        (await logins.ProveAsync(call.User, approval.Password)).OrThrow();
        await decisions.KeepAsync(call, rule, reason, loan);
    }
}

/// <summary>Only an agreement that release 1.x has left unfinished has <see cref="ByOnePerson"/>.</summary>
internal enum Approved { NotYet, ByTwo, ByOnePerson, Alone }
