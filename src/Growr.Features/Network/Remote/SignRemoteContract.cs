using Growr.Actors.Identity.Jose;
using Growr.Actors.Marketplace.Remote;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Approving;
using Growr.Features.Operating;

namespace Growr.Features.Network.Remote;

/// <summary>
/// Signs the contract with a lender on another node, with the key that this node keeps for you. Your password stays
/// here. When the status is SIGNED, `payTo` says where to send the money. In a fund, two admins must send this: the
/// first gets a `proposal`.
/// </summary>
/// <param name="Id">ID of the remote intent.</param>
/// <param name="ContractHash">`hash` of the document that was read: SHA-256 in lower-case hex.</param>
/// <param name="Password">Your password.</param>
/// <param name="InvestorAddress">The account for repayments that you have checked; CONFLICT if it is another by
/// now.</param>
/// <param name="AcceptsWording">True signs whatever `remoteContractCheck` finds. Otherwise a contract that is not
/// STANDARD is a CONFLICT.</param>
/// <param name="WaitsForBackup">False signs although `remoteKeyBackup` is awaited. Otherwise the answer is then
/// ILLEGAL_STATE, and a backup begins.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record SignRemoteContract(
    string Id, string ContractHash, string Password, string? InvestorAddress = null, bool AcceptsWording = false,
    bool WaitsForBackup = true)
    : ApprovingCommand<RemoteIntentView>
{
    protected override async Task<RemoteIntentView> RunAsync(Call call)
    {
        var deal = await call.DealAsync(Id);
        var contract = await call.Get<RemotePapers>().ContractAsync(deal, Input.Id(ContractHash))
            ?? throw new RefusedError(
                Codes.Conflict, "This is not the current contract. Read it again.", "contractHash");
        if (InvestorAddress is { } read && read != (call.Get<RemoteIntents>().AcceptedAccount(deal) ?? read))
            throw new RefusedError(Codes.Conflict, "This is not the current contract. Read it again.", "contractHash");
        if (!await call.Get<Profiles>().HasSecretAsync(call.User))
            throw RefusedError.Invalid("password", "Your account has no password, and you need one to sign.");
        (await call.Get<Logins>().ProveAsync(call.User, Password)).OrThrow();
        if (!AcceptsWording
            && await CheckRemoteContract.WordingAsync(call, deal) is not (null or ContractWording.Standard))
            throw new RefusedError(Codes.Conflict,
                "This node cannot confirm the wording of this contract. Read all of it first.", "acceptsWording");
        if (WaitsForBackup && (await GetKeyBackup.OfAsync(call, deal)).IsAwaited)
        {
            await call.Get<IAutomaticBackups>().HurryAsync();
            throw new RefusedError(Codes.IllegalState,
                "No backup has your keys yet. One was requested, so sign again in a few minutes.");
        }
        var key = call.Get<LenderCalls>().KeyOf(deal.Investor, deal.OrganizationDid);
        var arguments = new { ContractHash, Signature = DetachedJws.Sign(contract.Content, call.Now, key) };
        var step = new RemoteIntentCommands.Sign(
            deal.Entity, call.Command, call.User, call.Get<RemoteIntents>().Seal(Id, arguments), ContractHash);
        return await call.Get<FundProposals>().StepAsync(call, deal, step, Wish.Of(deal, RemoteAction.SignContract));
    }
}
