using System.Collections.Concurrent;
using Growr.Actors.Common;
using static Growr.Actors.Payments.ProofCommands;

namespace Growr.Actors.Payments;

/// <summary>
/// Makes a reference count once on all rails together, because people choose the rail. Claims pass through it one at a
/// time for each reference, so a process has one guard.
/// </summary>
public sealed class ProofGuard(Database journal)
{
    private readonly ConcurrentDictionary<EntityId, bool> _underWay = [];

    /// <summary>A router for entities, whose claims are guarded.</summary>
    public IEntityRouter Around(IEntityRouter router) => new Guarded(this, router);

    /// <summary>Claims a proof for a holder that does not have it yet.</summary>
    /// <param name="entities">Not guarded.</param>
    /// <param name="claim">What is sent.</param>
    /// <param name="reference">As it was typed.</param>
    public Task<CommandReply> ClaimAsync(EntityGateway entities, ClaimProof claim, string reference) =>
        ClaimAsync(entities, claim, _ => Task.FromResult<string?>(reference));

    private async Task<CommandReply> ClaimAsync(
        EntityGateway entities, ClaimProof claim, Func<ProofHolders, Task<string?>> referenceOf)
    {
        // The first part of a transfer has passed the guard for all, so further ones need not take turns.
        if (claim.Transfer is not null && await entities.Send(claim with { OnlyJoins = true }) is var joined
            && (joined as Replies.Refused)?.Refusal.Code != Proof.NoTransfer.Code)
            return joined;
        var name = ProofIds.OnAllRails(claim.EntityId).First();
        if (!_underWay.TryAdd(name, true))
            return new Replies.Refused(claim.CommandId, Busy);
        try
        {
            var holders = new ProofHolders(entities, journal);
            var all = await holders.OfAsync(claim.EntityId);
            if (MayReuse(claim, all))
                return await TwinFaultAsync(holders, claim, all) is { } twin
                    && !await entities.HasDone(claim.EntityId, claim.CommandId)
                    ? new Replies.Refused(claim.CommandId, twin)
                    : await entities.Send(claim);
            var others = await RivalsAsync(holders, claim, all);
            if (others is [] || await entities.HasDone(claim.EntityId, claim.CommandId))
                return await entities.Send(claim);
            var reference = await referenceOf(holders);
            foreach (var (_, holder) in others)
                if (!MayShare(reference, await holders.UsesAsync(holder)))
                    return new Replies.Refused(claim.CommandId, Proof.Used);
            return await entities.Send(claim with { IsApart = others.Exists(one => one.Proof == claim.EntityId) });
        }
        finally
        {
            _underWay.TryRemove(name, out _);
        }
    }

    // A float also holds the proof for slips that only look alike.
    private static bool MayReuse(ClaimProof claim, List<(EntityId Proof, string Holder)> all) =>
        all.Contains((claim.EntityId, claim.Holder))
        && !(EntityId.TryParse(claim.Holder, out var holder) && holder.Kind == EntityKinds.Floats);

    // Two members can each admit one of two equal entries. An entry is stored before it claims, so at least one of
    // them finds the other here.
    private static async Task<Refusal?> TwinFaultAsync(
        ProofHolders holders, ClaimProof claim, List<(EntityId Proof, string Holder)> all)
    {
        var uses = new List<ReferenceUse>();
        foreach (var other in all.Where(held => held.Holder != claim.Holder))
            uses.AddRange(await holders.UsesAsync(other.Holder));
        return uses is not [] && await holders.UsesAsync(claim.Holder) is [var own] ? own.TwinFault(uses) : null;
    }

    private static async Task<List<(EntityId Proof, string Holder)>> RivalsAsync(
        ProofHolders holders, ClaimProof claim, List<(EntityId Proof, string Holder)> all)
    {
        // The proof itself decides whether its transfers take another part.
        var transfers = claim.Transfer is null ? [] : await holders.TransfersAsync(claim.EntityId);
        return transfers.Exists(transfer => transfer.On == claim.Transfer!.On)
            ? []
            : all.FindAll(one => one.Holder != claim.Holder && !transfers.Exists(transfer => transfer.Has(one.Holder)));
    }

    // A loan can refuse a payment after that has claimed its proof.
    private static bool MayShare(string? reference, List<ReferenceUse> uses) =>
        uses is [{ HasFailed: true }] || (reference is not null && IsApart(reference, uses));

    // A holder that does not show the reference yet may have the same.
    private static bool IsApart(string reference, List<ReferenceUse> uses) =>
        uses.Exists(use => Reference.Canonical(use.Reference) == Reference.Canonical(reference))
        && !uses.Exists(use => Reference.IsSame(use.Reference, reference));

    private static readonly Refusal Busy =
        new(Codes.IllegalState, "This money is being processed. Try again in a moment.") { Retryable = true };

    private sealed class Guarded(ProofGuard guard, IEntityRouter router) : IEntityRouter
    {
        public void Tell(IEntityMessage message) => router.Tell(message);

        public Task<object> Ask(IEntityMessage message, TimeSpan deadline) =>
            message is ClaimProof claim ? ClaimAsync(claim, deadline) : router.Ask(message, deadline);

        private async Task<object> ClaimAsync(ClaimProof claim, TimeSpan deadline) =>
            await guard.ClaimAsync(new EntityGateway(router, deadline), claim,
                async holders => await holders.UsesAsync(claim.Holder) is [var own] ? own.Reference : null);
    }
}
