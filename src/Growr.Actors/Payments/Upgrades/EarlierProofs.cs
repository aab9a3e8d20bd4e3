using System.Runtime.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Funding;

namespace Growr.Actors.Payments;

/// <summary>
/// Proofs that were claimed before they had a canonical form. Their entities are addressed by a hash of the text as it was typed, and
/// the text itself is only in the events of payments, funding rows and cash deposits.
/// </summary>
public static class EarlierProofs
{
    /// <summary>Claims that give these proofs to their holders under their canonical form as well, oldest first.</summary>
    /// <param name="journal">Has the events of all organizations.</param>
    /// <param name="types">Decodes them.</param>
    /// <param name="unreadable">Hears of each damaged event. The claims of its organization are incomplete.</param>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    public static IReadOnlyList<ProofCommands.ClaimProof> Read(
        Database journal, WireTypes types, Action<TenantId, Exception> unreadable)
    {
        var canonical = new Dictionary<EntityId, EntityId>();
        var holders = new OrderedDictionary<EntityId, string>();
        foreach (var kind in (string[])[EntityKinds.Payments, EntityKinds.Funding, EntityKinds.Floats])
            Each(kind, (_, stored) =>
            {
                foreach (var (rail, text) in ProofsIn(stored))
                    if (
                        ProofIds.AsTyped(stored.Meta.TenantId, rail, text) is var typed
                        && ProofIds.Of(stored.Meta.TenantId, rail, text) is var id
                        && typed != id
                    )
                        canonical[typed] = id;
            });
        if (canonical.Count == 0)
            return [];
        Each(EntityKinds.Proofs, (id, stored) =>
        {
            if (!canonical.ContainsKey(id))
                return;
            if (stored is ProofEvents.ProofClaimed claimed)
                holders[id] = claimed.Holder;
            else
                holders.Remove(id);
        });
        return
        [
            .. holders.Select(held => new ProofCommands.ClaimProof(
                canonical[held.Key],
                new CommandId(held.Key.Key),
                ActorId.System,
                held.Value
            )),
        ];

        void Each(string kind, Action<EntityId, IDomainEvent> read)
        {
            foreach (var row in journal.EventsOfKind(kind))
                try { read(row.Entity, (IDomainEvent)types.Named(row.Manifest).Read(row.Json)); }
                catch (SerializationException damage) { unreadable(row.Entity.Tenant, damage); }
        }
    }

    private static IEnumerable<(string Rail, string Text)> ProofsIn(IDomainEvent stored) =>
        stored switch
        {
            PaymentEvents.PaymentAdded { Facts: { Proof: { } proof } facts } => [(facts.Rail.ToString(), proof)],
            // This event does not repeat the rail; under the others nobody has claimed the text.
            PaymentEvents.ConfirmationBegun { Proof: { } proof } => Enum.GetNames<PaymentRail>()
                .Select(rail => (rail, proof)),
            FundingEvents.FundingAnnounced { Row: { Proof: { } proof } row } =>
            [
                (row.FundingNetwork.ToString(), proof),
            ],
            CashFloatEvents.CashDeposited { Deposit: var deposit } => [(ProofIds.CashDeposit, deposit.Reference)],
            _ => [],
        };
}
