using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Projects;

namespace Growr.Features.Investing;

/// <summary>
/// Asks the organization to send the repayments of a signed contract to another account. It pays to the previous one
/// until it has confirmed the new one. Giving the present account takes the request back.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="InvestorAddress">An address on the network of the contract's source, or a bank account.</param>
/// <param name="Password">Your password.</param>
/// <param name="SecondFactor">A code of your authenticator, which must be a day old, or a recovery code.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record ChangeDetails(
    IntentId IntentId, string InvestorAddress, string? Password = null, string? SecondFactor = null)
    : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        var (desk, account) = (call.Get<IntentDesk>(), InvestorAddress.Trim());
        var (id, intent) = await desk.IntentAsync(call, IntentId);
        var terms = intent.Contract?.Commitment ?? throw new RefusedError(
            Codes.IllegalState, "There is no contract yet. The investor must accept the invitation first.");
        var source = (await call.Node.Projects.Find(id.Tenant, intent.ProjectKey))!.Funding
            .Single(one => one.Source.Id == terms.SourceId).Source;
        if (RepaymentAddress.FaultOf(source.NetworkName, account, terms.FundingAddress ?? source.FundingAddress)
            is { } fault)
            throw RefusedError.Invalid("investorAddress", fault);
        var isNew = account != (await desk.ShownAsync(call, id.Tenant, intent)).InvestorAddress;
        if (isNew)
            AddressChecksum.Require(source, account, "investorAddress");
        // A guest has signed the call with the key of the contract.
        if (!call.Caller.IsGuest)
            (await call.Get<Logins>().ProveAsync(call.User, Input.Required(Password, "password"))).OrThrow();
        await call.RequireNoResetAsync();
        if (isNew && !call.Caller.IsGuest && !await call.Node.Intents.HasDone(id, call.Command))
            await call.ProveSettledFactorAsync(SecondFactor);
        return await desk.DoAsync(call, new IntentCommands.AskForAccount(
            id, call.Command, call.User, IntentId, desk.Sealed(id, account, "address")));
    }
}
