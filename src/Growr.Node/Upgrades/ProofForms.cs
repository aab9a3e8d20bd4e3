using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Node.Running;

namespace Growr.Node.Upgrades;

/// <summary>
/// Runs once on the data of earlier releases, before anybody can enter a payment: a proof that was used then is known by its canonical
/// form, too. A file in the data folder says that it was done; without the file it is done again, which changes nothing.
/// </summary>
internal static class ProofForms
{
    /// <param name="node">Is starting. An organization with an unreadable event is stopped, since its proofs could be
    /// used twice.</param>
    /// <param name="newest">Offset of the journal's newest event; 0 for a new node.</param>
    /// <exception cref="UserError">The journal did not answer.</exception>
    public static async Task BringAsync(GrowrNode node, long newest)
    {
        var folder = node.Folder;
        var mark = Path.Combine(folder.Path, MarkName);
        if (File.Exists(mark)) return;
        var areAllClaimed = true;
        if (newest > 0)
        {
            var claims = EarlierProofs.Read(folder.Journal, WireSerializer.In(node.Actors).Types, (tenant, damage) =>
            {
                node.Guard.StopIfDamaged(tenant, damage);
                areAllClaimed = false;
            });
            foreach (var claim in claims)
                areAllClaimed &= await ClaimAsync(claim, node.Entities);
        }
        if (areAllClaimed) await File.WriteAllBytesAsync(mark, []);
    }

    /// <returns>False for a stopped organization, which takes no payments before a later start.</returns>
    private static async Task<bool> ClaimAsync(ProofCommands.ClaimProof claim, EntityGateway entities)
    {
        for (var tries = 1; ; tries++)
        {
            // DUPLICATE: two payments were confirmed by one proof, typed in two ways. The first keeps it.
            if (await entities.Send(claim) is not Replies.Refused { Refusal: { Code: not Codes.Duplicate } refusal })
                return true;
            if (refusal.Code == Codes.OrgStopped) return false;
            if (!refusal.Retryable || tries == TriesMax) throw new UserError($"The proofs of earlier payments cannot be read: {refusal.Message} Start the node again.");
        }
    }

    internal const string MarkName = "proofs.canonical";
    private const int TriesMax = 5;
}
