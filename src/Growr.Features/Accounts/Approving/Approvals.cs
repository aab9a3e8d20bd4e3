using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Delivery;

namespace Growr.Features.Accounts.Approving;

/// <summary>
/// Checks that a decision has the approval that its rule and the organization's policy demand. It is asked only while
/// a proposal is open, so that a repeated command still gets its first answer.
/// </summary>
internal sealed class Approvals(
    UserAccounts users, AdminAccounts admins, Logins logins, SoleDecisions decisions, Outbox outbox)
{
    /// <summary>For a command that confirms a proposal.</summary>
    /// <param name="call">The call of the person who confirms.</param>
    /// <param name="rule">The decision.</param>
    /// <param name="first">The proposal.</param>
    /// <param name="loan">The loan that it is about, if any.</param>
    /// <exception cref="RefusedError">The caller cannot confirm it.</exception>
    public async Task<Approved> RequireAsync(Call call, ApprovalRule rule, FirstAct first, LoanKey? loan = null)
    {
        if (await RefusalAsync(call, rule, first) is { } refusal)
            throw new RefusedError(refusal);
        if (rule.IfGone is { } gone && !await CountsAsync(first.By))
            throw new RefusedError(gone);
        await call.RequireNoResetAsync(call.Organization);
        if (call.Organization.ApprovalPolicy == ApprovalPolicy.Sole)
            await ProveAsync(call, rule, loan);
        if (rule.Under(call.Organization) == Approvers.TwoAccounts
            && await RefusalAsync(call, Approvers.TwoPersons, first) is not null)
        {
            await TellOfOnePersonAsync(call, rule, loan);
            return Approved.ByOnePerson;
        }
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
            await call.RequireNoResetAsync(call.Organization);
        if (first is not null && first.By != call.User && await CountsAsync(first.By)
            && await RefusalAsync(call, rule, first) != ApprovalRule.BegunAsOnePerson)
            return await RequireAsync(call, rule, first, loan);
        var policy = call.Organization.ApprovalPolicy;
        var isAlone = policy == ApprovalPolicy.Sole
            ? call.Asked is IApproving { Approval: not null }
            : rule.Under(call.Organization) == Approvers.OneAdmin;
        return isAlone ? await RequireAsync(call, rule, FirstAct.At(call.User, call.Now), loan) : Approved.NotYet;
    }

    /// <summary>
    /// Call it after a decision is stored. If BASIC has let one admin make it, it is listed with the sole decisions,
    /// and all admins and the affected investors get an e-mail. A repeated command tells nobody twice.
    /// </summary>
    public async Task TellAsync(Call call, ApprovalRule rule, Affected investors, LoanKey? loan = null)
    {
        if (call.Organization.ApprovalPolicy != ApprovalPolicy.Basic || rule.UnderBasic != Approvers.OneAdmin
            || await decisions.IsDoneAsync(call))
            return;
        await decisions.KeepAsync(call, rule, reason: null, loan);
        if (!outbox.Has(Channel.Email))
            return;
        await outbox.TellAsync(Notice.DecidedAlone, null, call.Tenant, call.Command);
        await MailAsync(call, investors);
    }

    /// <summary>
    /// Call it after a decision is stored. If one person's two accounts have made it, the project's investors get an
    /// e-mail. Of decisions about its loans, they hear only of the first of a kind in a day.
    /// </summary>
    public async Task TellInvestorsAsync(Call call, ApprovalRule rule, Approved? approved, ProjectKey project)
    {
        if (approved != Approved.ByOnePerson || !outbox.Has(Channel.Email))
            return;
        foreach (var loan in (await decisions.LoansOfTodayAsync(call, rule)).OfType<string>())
            if ((await call.Node.Lending.Find(call.Tenant, new LoanKey(loan), null))?.ProjectKey == project)
                return;
        await MailAsync(call, Affected.In(project));
    }

    /// <summary>Why the caller's account cannot confirm what another has proposed; null if it can.</summary>
    public Task<Refusal?> RefusalAsync(Call call, ApprovalRule rule, FirstAct first) =>
        RefusalAsync(call, rule.Under(call.Organization), first);

    /// <summary>An admin's word no longer counts once they were removed, blocked or erased.</summary>
    public async Task<bool> CountsAsync(ActorId admin) =>
        await users.FindAsync(admin) is not { Status: not UserStatus.Active };

    private async Task<Refusal?> RefusalAsync(Call call, Approvers needed, FirstAct first)
    {
        var author = await AccountAsync(first.By);
        var time = author.Former.IsEmpty ? ActTime.Unknown : first.TimeOn(call.Node);
        return ApprovalRule.RefusalOf(needed, author, time, await AccountAsync(call.User));

        async Task<AdminAccount> AccountAsync(ActorId id) =>
            needed == Approvers.TwoPersons ? await admins.FindAsync(id) : new(id, []);
    }

    /// <summary>
    /// BASIC accepts two accounts that one person may hold. Each such approval is listed. An office may confirm all its
    /// payouts that way, so the admins get an e-mail only for the first of a kind in a day.
    /// </summary>
    private async Task TellOfOnePersonAsync(Call call, ApprovalRule rule, LoanKey? loan)
    {
        var isFirst = await decisions.LoansOfTodayAsync(call, rule) is [];
        await decisions.KeepAsync(call, rule, reason: null, loan);
        if (isFirst && outbox.Has(Channel.Email))
            await outbox.TellAsync(Notice.DecidedAlone, null, call.Tenant, call.Command);
    }

    private async Task MailAsync(Call call, Affected investors)
    {
        await call.Books.CaughtUpIfHereAsync();
        foreach (var investor in investors.FindIn(call.Books.Read("funding")).Distinct().ToList())
            await outbox.TellAsync(Notice.InvestmentChanged, investor, call.Tenant, call.Command);
    }

    private async Task ProveAsync(Call call, ApprovalRule rule, LoanKey? loan)
    {
        if (call.Asked is not IApproving { Approval: { } approval })
            throw RefusedError.Invalid("approval", "To decide alone, give your password and a reason.");
        var reason = Input.Words(approval.Reason, "approval.reason");
        (await logins.ProveAsync(call.User, approval.Password)).OrThrow();
        await decisions.KeepAsync(call, rule, reason, loan);
    }
}

/// <summary><see cref="ByOnePerson"/> means two accounts that one person may hold, which only BASIC accepts.</summary>
internal enum Approved { NotYet, ByTwo, ByOnePerson, Alone }
