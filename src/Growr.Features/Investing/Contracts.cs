using Growr.Actors.Identity.Jose;
using Growr.Actors.Investing;
using Growr.Actors.Projects;
using Growr.Features.Loans;
using Growr.Node.Documents;

namespace Growr.Features.Investing;

/// <summary>What use cases about the contract between an investor and an organization share.</summary>
internal static class Contracts
{
    /// <summary>The contract that counts, if it is the one that the caller has read.</summary>
    public static IntentContract Current(Intent intent, string hash) => intent.Contract switch
    {
        null => throw new RefusedError(
            Codes.IllegalState, "There is no contract yet. The investor must accept the invitation first."),
        var contract when contract.Commitment.Hash != hash =>
            throw new RefusedError(Codes.Conflict, "This is not the current contract. Read it again.", "contractHash"),
        var contract => contract,
    };

    public static SignedDocument DocumentOf(this Call call, TenantId lender, IntentContract contract) =>
        call.Node.Documents.Find(lender, contract.Commitment.Hash)
        ?? throw new RefusedError(Codes.IllegalState, "The contract was not completed. Accept the invitation again.");

    /// <summary>Signatures are kept with the intent, because they come one by one.</summary>
    public static DocumentView Shown(this Call call, TenantId lender, IntentContract contract)
    {
        ContractSignature?[] both = [contract.Investor, contract.Originator];
        var signatures = both.OfType<ContractSignature>().Select(one => one.Jws);
        return DocumentView.Of(call.DocumentOf(lender, contract) with { Signatures = [.. signatures] });
    }

    public static ContractSignature Sign(this Call call, ISigner signer, byte[] contract) =>
        new(signer.Did(), DetachedJws.Sign(contract, call.Now, signer), call.Now);

    /// <exception cref="RefusedError">ILLEGAL_STATE.</exception>
    public static async Task<ProjectView> TakingMoneyAsync(this Call call, TenantId lender, Intent intent) =>
        !call.Node.IsSuspended(lender)
        && await call.Node.Projects.Find(lender, intent.ProjectKey) is { Status: ProjectStatus.Activated } open
            ? open
            : throw new RefusedError(Codes.IllegalState, "The project does not take money now.");

    /// <summary>Money may have come that the intent was not told of yet.</summary>
    public static async Task LookForMoneyAsync(this Call call, TenantId lender, Intent intent) =>
        (await IntentMoney.TellAsync(
            call.Node, lender, intent.ProjectKey, intent.Id, await call.Node.TodayAsync(lender)))?.OrThrow();

    public static bool AwaitsCountersignature(this Intent intent) =>
        intent is { Status: IntentStatus.Signed, Contract.Originator: null };
}
