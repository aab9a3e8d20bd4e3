using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Tells a lender on another node of a new contact, a new account for the repayments of a signed contract, or both. The
/// lender pays to the previous account until it has confirmed the new one. In a fund, two admins must send a new
/// account. ILLEGAL_STATE if the lender's node is too old for this.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="Password">Your password.</param>
/// <param name="InvestorAddress">The new bank account or address; by default it stays.</param>
/// <param name="Contact">How the lender can reach you, up to 500 characters; by default it stays.</param>
/// <param name="SecondFactor">For a new account outside a fund: a code of your authenticator, which must be a day old,
/// or a recovery code.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record ChangeRemoteDetails(
    string Id, string Password, string? InvestorAddress = null, string? Contact = null, string? SecondFactor = null)
    : ApprovingCommand<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        var (deal, account) = (await call.DealAsync(Id), InvestorAddress?.Trim());
        Input.Plain(Contact, "contact");
        var contact = Contact is null ? null : Input.Words(Contact, "contact");
        if ((account ?? contact) is null)
            throw RefusedError.Invalid("investorAddress", "Give a new account, a new contact, or both.");
        if (account is { Length: 0 or > RepaymentAddress.CharsMax })
            throw RefusedError.Invalid(
                "investorAddress", $"Your bank account or address needs 1 to {RepaymentAddress.CharsMax} characters.");
        if ((await call.Get<RemotePapers>().StatementAsync(deal, deal.State.Latest))
            ?.Takes(InvestAction.ChangeDetails) == false)
            throw new RefusedError(Codes.IllegalState,
                "The lender's node is too old for this. Tell the lender your new details in another way.");
        (await call.Get<Logins>().ProveAsync(call.User, Password)).OrThrow();
        // A fund's admins have signed in with a second factor.
        if (account is not null && !call.Caller.IsOfFund
            && !await call.Node.Entities.HasDone(deal.Entity, call.Command))
            await call.ProveSettledFactorAsync(SecondFactor);
        var step = new RemoteIntentCommands.Change(deal.Entity, call.Command, call.User,
            call.Get<RemoteIntents>().Seal(Id, new { InvestorAddress = account, Contact = contact }));
        return await (account is null
            ? call.StepAsync(deal, step)
            : call.Get<FundProposals>()
                .StepAsync(call, deal, step, Wish.Of(deal, RemoteAction.ChangeDetails, account, contact)));
    }
}
