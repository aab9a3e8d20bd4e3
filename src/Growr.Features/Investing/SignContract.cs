using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Funding;

namespace Growr.Features.Investing;

/// <summary>
/// Signs the contract with this hash as the investor: with your password if the node keeps the key, or with a signature
/// made elsewhere.
/// </summary>
/// <param name="IntentId">ID of the intent.</param>
/// <param name="ContractHash">`hash` of the document that was read: SHA-256 in lower-case hex.</param>
/// <param name="Password">The password, 12 to 256 characters.</param>
/// <param name="Signature">A detached JWS over the contract, made with the key that the contract names.</param>
[Needs(Act.HandleIntents), OnRepeat(Repeat.RunAgain)]
internal sealed record SignContract(
    IntentId IntentId, string ContractHash, string? Password = null, string? Signature = null) : Command<IntentView>
{
    protected override async Task<IntentView> RunAsync(Call call)
    {
        call.Needs(Scope.Own);
        var (desk, (id, intent)) = (call.Get<IntentDesk>(), await call.Get<IntentDesk>().IntentAsync(call, IntentId));
        var contract = Contracts.Current(intent, ContractHash);
        // A repeat must say the same.
        var signature = contract.Investor ?? await SignAsync(call, id.Tenant, intent, contract);
        await desk.DoAsync(
            call, new IntentCommands.SignContract(id, call.Command, call.User, IntentId, ContractHash, signature));
        await call.LookForMoneyAsync(id.Tenant, intent);
        await call.Get<Outbox>().TellAsync(Notice.ContractSigned, null, id.Tenant, call.Command);
        return await desk.ShownAsync(call, id.Tenant, (await call.Node.Intents.Find(id.Tenant, IntentId))!);
    }

    private async Task<ContractSignature> SignAsync(Call call, TenantId lender, Intent intent, IntentContract contract)
    {
        await call.TakingMoneyAsync(lender, intent);
        await call.RequireNoResetAsync();
        if (await call.Node.Funding.Find(lender, intent.ProjectKey) is { Senior.Terms: var terms } account
            && account.IsSenior(contract.Commitment.SourceId) && terms != contract.Commitment.Terms)
            throw new RefusedError(Codes.Conflict, "The project has other terms now. Accept the invitation again.");
        if (await call.Node.Funding.Find(lender, intent.ProjectKey) is { } funds
            && !funds.IsSenior(contract.Commitment.SourceId))
            await call.Get<JuniorSharing>().RequireByTimeAsync(lender, intent.ProjectKey, IntentId);
        var (bytes, did) = (call.DocumentOf(lender, contract).Content, contract.Commitment.InvestorDid);
        if (Signature?.Trim() is { } jws)
            return DetachedJws.TryParse(jws, out var made) && made.Did == did && made.IsSignedByItsKey(bytes)
                ? new ContractSignature(did, jws, call.Now)
                : throw RefusedError.Invalid(
                    "signature", "This is not a detached signature (JWS) of the contract by the key that it names.");
        var kept = call.Get<IntentDesk>().KeptKeyOf(IntentId);
        if (did != kept.Did() && call.Node.FindOrganization(lender)!.MovedAt is not null)
            throw RefusedError.Invalid("signature", "This node does not have the key that the contract names. Sign "
                + "with it if it is your own. Otherwise accept the invitation again.");
        if (did != kept.Did())
            throw RefusedError.Invalid(
                "signature", "The contract names a key of your own. Sign with that key, and send the signature.");
        if (!await call.Get<Profiles>().HasSecretAsync(call.User))
            throw RefusedError.Invalid("signature", "You have no password, so you need a key of your own to sign. "
                + "Accept the invitation again, with `investorDid`.");
        var password = Password ?? throw RefusedError.Invalid("password", "Enter your password to sign the contract.");
        (await call.Get<Logins>().ProveAsync(call.User, password)).OrThrow();
        return call.Sign(kept, bytes);
    }
}
