using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Payments;

/// <summary>
/// One external proof of payment on one rail: a bank reference, a transaction. Payments and funding rows claim it
/// before they count, so it is used once in the whole tenant, unless what it proved was entered wrongly. The parts
/// of a <see cref="JointTransfer"/> use it together, and a person can state that a bank has repeated it.
/// <c>ProofGuard</c> looks at the other rails.
/// </summary>
public sealed record Proof(EntityId Id, ImmutableList<string> Holders) : IAggregate<Proof, IProofCommand, IProofEvent>
{
    public static readonly Refusal Used = Refuse(Codes.Duplicate, "Another payment already has this reference. Check "
        + "the reference on the receipt or statement.");

    public static readonly Refusal NoTransfer = Refuse(Codes.NotFound, "No divided transfer has this reference.");

    public string? Holder => Holders.FirstOrDefault();

    /// <summary>At most one for each day, in the order of their first parts.</summary>
    public ImmutableList<JointTransfer> Transfers { get; init; } = [];

    public JointTransfer? Transfer => Transfers.LastOrDefault();

    // A payer's list has thousands of holders.
    private ImmutableHashSet<string> Known { get; init; } = [.. Holders];

    public static Proof Empty(EntityId id) => new(id, []);

    public Decision<IProofEvent> Decide(IProofCommand command, EventMeta meta) => command switch
    {
        ProofCommands.ClaimProof { Transfer: { } transfer } claim => ClaimPart(claim, transfer, meta),
        ProofCommands.SetTotal set => SetTotal(set, meta),
        ProofCommands.ClaimProof claim =>
            Holder is null ? Accept<IProofEvent>(new ProofEvents.ProofClaimed(meta, claim.Holder))
            : Known.Contains(claim.Holder) ? AlreadyDone<IProofEvent>()
            : claim.IsApart ? Accept<IProofEvent>(new ProofEvents.ProofShared(meta, claim.Holder))
            : Used,
        ProofCommands.ReleaseProof release => !Known.Contains(release.Holder) ? AlreadyDone<IProofEvent>()
            : Accept<IProofEvent>(
                new ProofEvents.ProofReleased(meta) { Holder = release.Holder == Holder ? null : release.Holder }),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public IWire Answer(IEntityQuery query) =>
        query is not GetProof ? new Replies.NotUnderstood(Id, query.GetType().Name)
        : Holder is null ? new Replies.Absent(Id)
        : new ProofView(Holder)
        {
            Others = Holders.Count > 1 ? Holders.Skip(1).ToImmutableArray() : null,
            Transfer = Transfer,
            Earlier = Transfers.Count > 1 ? Transfers.SkipLast(1).ToImmutableArray() : null,
        };

    public Proof Apply(IProofEvent @event) => @event switch
    {
        ProofEvents.ProofClaimed claimed => this with { Holders = [claimed.Holder], Known = [claimed.Holder] },
        ProofEvents.ProofShared shared => With(shared.Holder),
        ProofEvents.ProofReleased released => this with
        {
            Holders = Holders.Remove(released.Holder ?? Holder!),
            Known = Known.Remove(released.Holder ?? Holder!),
            Transfers = [.. Transfers.Select(transfer => transfer.Without(released.Holder ?? Holder!))
                .OfType<JointTransfer>()],
        },
        ProofEvents.PartClaimed { Transfer: var claim } claimed => With(claimed.Holder) with
        {
            Transfers = TransferOn(claim.On) is { } known
                ? Transfers.Replace(known, known with { Parts = known.Parts.AddRange(claim.Parts) })
                : Transfers.Add(claim),
        },
        ProofEvents.TotalSet set when TransferOn(set.On) is { } known =>
            this with { Transfers = Transfers.Replace(known, known.After(set)) },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private Proof With(string holder) =>
        Known.Contains(holder) ? this : this with { Holders = Holders.Add(holder), Known = Known.Add(holder) };

    /// <summary>Without a day, the latest one.</summary>
    private JointTransfer? TransferOn(DateOnly? day) => Transfers.FindLast(transfer => transfer.IsOn(day));

    private Decision<IProofEvent> ClaimPart(ProofCommands.ClaimProof claim, JointTransfer transfer, EventMeta meta)
    {
        var isHolder = Known.Contains(claim.Holder);
        if (claim.OnlyJoins && (isHolder || TransferOn(transfer.On) is null))
            return NoTransfer;
        if (isHolder && Transfers.Exists(known => known.Has(claim.Holder)))
            return AlreadyDone<IProofEvent>();
        // A holder without a part was allowed to reuse the reference, and so can begin another transfer.
        var fault = TransferOn(transfer.On) is { } same ? same.FaultOf(transfer)
            : isHolder ? null
            : !claim.IsApart && Holders.Count > Transfers.Sum(known => known.Parts.Length) ? Used
            : Transfer?.FaultOf(transfer);
        return fault is null ? Accept<IProofEvent>(new ProofEvents.PartClaimed(meta, claim.Holder, transfer)) : fault;
    }

    private Decision<IProofEvent> SetTotal(ProofCommands.SetTotal set, EventMeta meta)
    {
        if (TransferOn(set.On) is not { } transfer)
            return NoTransfer;
        var fault = set.By == ActorId.System ? null
            : transfer.IsReported
                ? Refuse(Codes.IllegalState, "The provider has reported this total, so it cannot be changed.")
            : set.Correction is { } correction && correction.Before != transfer.Total
                ? Refuse(Codes.Conflict, "The total of this transfer has changed. Propose the correction again.")
            : JointTransfer.TotalFault(set.Total, transfer.Total - transfer.Rest);
        var changed = new ProofEvents.TotalSet(meta, set.Total)
        {
            On = transfer == Transfer ? null : transfer.On,
            BouncedOn = set.BouncedOn,
            Correction = set.Correction,
        };
        return fault is null ? Accept<IProofEvent>(changed) : fault;
    }
}
