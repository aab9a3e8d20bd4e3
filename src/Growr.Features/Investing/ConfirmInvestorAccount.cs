using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Investing;

/// <summary>
/// Confirms the `newAccount` of an intent, after you have checked it with somebody you know there. Refunds that are
/// ordered from then on go to it. Under STRICT, two admins must send this.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="InvestorAddress">The account that you have checked; CONFLICT if another one waits by now.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record ConfirmInvestorAccount(IntentId IntentId, string InvestorAddress) : ApprovingCommand<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.OwnProjects);
        var (desk, approvals, rule) = (call.Get<IntentDesk>(), call.Get<Approvals>(), ApprovalRule.ConfirmingAccount);
        var (id, intent) = await desk.IntentAsync(call, IntentId);
        var typed = InvestorAddress.Trim();
        // An account that has waited since before a move was sealed with other keys.
        var account = intent.NewAccount?.Address is { } box && call.Keys.OpenAlike(id.Key, "address", box) == typed
            ? box
            : desk.Sealed(id, typed, "address");
        var first = intent.NewAccount?.CheckedBy is { } admin
            ? FirstAct.Last<IntentEvents.AccountChecked>(admin, id, check => check.IntentId == IntentId)
            : null;
        var isApproved = intent.NewAccount?.Address == account && !await call.Node.Intents.HasDone(id, call.Command)
            && await approvals.AgreeAsync(call, rule, first) != Approved.NotYet;
        var check = new IntentCommands.CheckAccount(id, call.Command, call.User, IntentId, account);
        return await desk.DoAsync(call, check with { IsApproved = isApproved });
    }
}
