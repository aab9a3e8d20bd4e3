using Growr.Actors.Funding;
using Growr.Actors.Payments;
using Growr.Actors.Projects;
using Growr.Features.Payments;

namespace Growr.Features.Funding;

/// <summary>Which entries of capital can have a reference.</summary>
internal static class CapitalReferences
{
    /// <summary>Refuses a used reference before an entry is proposed. The account's own claim decides a race.</summary>
    /// <exception cref="RefusedError">DUPLICATE.</exception>
    public static async Task RequireFreeReferenceAsync(
        this Call call, FundingView account, FundingKey key, string? reference)
    {
        var funds = call.FundsOf(account.ProjectKey);
        if (reference is not null && account.Rows.All(entry => entry.Row.Key != key)
            && await call.Node.ProofHolders.IsTakenAsync(call.Tenant, reference, $"{funds}/{key}")
            && !await call.Node.Entities.HasDone(funds, call.Command))
            throw new RefusedError(Proof.Used);
    }

    /// <summary>Frees the reference that a rejected proposal has shared with other money.</summary>
    public static Task ReleaseReferenceAsync(this Call call, ProjectKey project, FundingRow? rejected) =>
        call.ReleaseProofAsync($"{FundingNetwork.Bank}", rejected?.Proof, $"{call.FundsOf(project)}/{rejected?.Key}");

    /// <summary>How a refund shares its reference; null if it does not.</summary>
    /// <param name="call">The office's.</param>
    /// <param name="account">The project's.</param>
    /// <param name="refund">The new entry.</param>
    /// <param name="isStated">True if a person has stated that other money rightly has the reference.</param>
    public static Reuse? ReuseOf(this Call call, FundingView account, FundingRow refund, bool isStated = false) =>
        refund.Proof is { } reference && (isStated || CompletesTransfer(account, refund, reference))
            ? Reuse.OfCapital(call.FundsOf(account.ProjectKey), refund.Key, refund.FundingId, reference,
                refund.Amount, refund.ValueDate)
            : null;

    // One bank transfer can pay an investor both yield and principal.
    private static bool CompletesTransfer(FundingView account, FundingRow refund, string reference) =>
        account.Rows.Where(entry => entry is { Status: not FundingRowStatus.Reverted, Row.Proof: { } proof }
            && Reference.IsSame(proof, reference)).ToList()
            is [{ Row: { PaymentType: FundingDirection.Outgoing, FundingNetwork: FundingNetwork.Bank } other }]
        && other.Kind != refund.Kind
        && (other.FundingId, other.IntentId, other.ValueDate) == (refund.FundingId, refund.IntentId, refund.ValueDate);
}
