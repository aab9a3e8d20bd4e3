using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Payments;

public interface IProofCommand : IEntityCommand;

/// <summary>Entity: <c>tenant/proofs/rail:hash</c>, one external proof of payment. Whoever claims it first keeps it.</summary>
public static class ProofCommands
{
    /// <summary>DUPLICATE when somebody else holds it; granted again to its holder.</summary>
    /// <param name="EntityId">From <see cref="ProofIds.Of"/>.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Holder">The payment or funding row it proves.</param>
    public sealed record ClaimProof(EntityId EntityId, CommandId CommandId, ActorId By, string Holder) : IProofCommand
    {
        /// <summary>The transfer with the holder as its only part; null to claim the whole proof.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public JointTransfer? Transfer { get; init; }

        /// <summary>
        /// True shares it with its holders: they have other references with the same letters and digits, or a person
        /// has stated that the bank repeated it.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsApart { get; init; }

        /// <summary>True asks only to join a transfer that has parts, or gets <see cref="Proof.NoTransfer"/>.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool OnlyJoins { get; init; }

        IEntityCommand IEntityCommand.AsMeant => this with { IsApart = false, OnlyJoins = false };
    }

    /// <summary>What it proved was entered wrongly and taken back: it may be claimed again. Changes nothing when somebody else holds it.</summary>
    /// <param name="EntityId">From <see cref="ProofIds.Of"/>.</param>
    /// <param name="CommandId">Same for a retry.</param>
    /// <param name="By">Who acts.</param>
    /// <param name="Holder">As it was claimed.</param>
    public sealed record ReleaseProof(EntityId EntityId, CommandId CommandId, ActorId By, string Holder) : IProofCommand;

    /// <summary>Gives a transfer another total. From the node, it is a provider's amount, and final.</summary>
    public sealed record SetTotal(EntityId EntityId, CommandId CommandId, ActorId By, Money Total) : IProofCommand
    {
        /// <summary>The day of the transfer; null for the latest one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateOnly? On { get; init; }

        /// <summary>The day on which the difference went back; null if the total was mistyped.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateOnly? BouncedOn { get; init; }

        /// <summary>Null unless admins correct a total. CONFLICT if the total is no longer the one they saw.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public TotalCorrection? Correction { get; init; }
    }
}

/// <summary>The record of a total that admins have corrected.</summary>
/// <param name="Before">The total until then.</param>
/// <param name="ProposedBy">The first admin.</param>
/// <param name="Reason">Encrypted; null if none was given.</param>
public sealed record TotalCorrection(Money Before, ActorId ProposedBy, string? Reason);

public interface IProofEvent : IDomainEvent;

public static class ProofEvents
{
    public sealed record ProofClaimed(EventMeta Meta, string Holder) : IProofEvent;

    /// <summary>See <see cref="ProofCommands.ClaimProof.IsApart"/>.</summary>
    public sealed record ProofShared(EventMeta Meta, string Holder) : IProofEvent;

    /// <summary>See <see cref="ProofCommands.ClaimProof.Transfer"/>.</summary>
    public sealed record PartClaimed(EventMeta Meta, string Holder, JointTransfer Transfer) : IProofEvent;

    public sealed record TotalSet(EventMeta Meta, Money Total) : IProofEvent
    {
        /// <inheritdoc cref="ProofCommands.SetTotal.On"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateOnly? On { get; init; }

        /// <inheritdoc cref="ProofCommands.SetTotal.BouncedOn"/>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateOnly? BouncedOn { get; init; }

        /// <summary>Null unless admins have corrected it, and before release 2.1.0.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public TotalCorrection? Correction { get; init; }
    }

    public sealed record ProofReleased(EventMeta Meta) : IProofEvent
    {
        /// <summary>Null for the first one.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Holder { get; init; }
    }
}

/// <summary>
/// Answered with <see cref="ProofView"/>, or with <see cref="Replies.Absent"/> while nobody holds it.
/// </summary>
public sealed record GetProof(EntityId EntityId) : IEntityQuery;

public sealed record ProofView(string Holder) : IWire
{
    /// <summary>Those with whom it is shared; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Others { get; init; }

    /// <summary>Null unless holders share it as parts.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public JointTransfer? Transfer { get; init; }

    /// <summary>Transfers of other days that had the reference before; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<JointTransfer>? Earlier { get; init; }
}

/// <summary>Addresses of proofs.</summary>
public static class ProofIds
{
    /// <summary>In place of a rail, for the bank's references of cash that agents deposited.</summary>
    public const string CashDeposit = "CashDeposit";

    /// <summary>The entity of a proof: the rail and the proof's canonical form decide, however it was typed.</summary>
    public static EntityId Of(TenantId tenant, string rail, string proof) =>
        // Proofs stored by earlier releases may have no letter or digit.
        Reference.Canonical(proof) is { Length: > 0 } canonical ? AsTyped(tenant, rail, canonical) : AsTyped(tenant, rail, proof);

    /// <summary>A reversed payment proves the cash that is entered in its place, and so does that only once.</summary>
    public static EntityId OfReversedCash(TenantId tenant, PaymentKey reversed) =>
        AsTyped(tenant, $"{PaymentRail.Cash}", $"reversed {reversed}");

    /// <summary>The entities of the same proof on all rails, its own among them.</summary>
    internal static IEnumerable<EntityId> OnAllRails(EntityId proof) =>
        Rails.Select(rail => proof with { Key = rail + proof.Key[proof.Key.IndexOf(':', StringComparison.Ordinal)..] });

    /// <summary>The entity that earlier releases gave a proof: one for each way of typing it.</summary>
    internal static EntityId AsTyped(TenantId tenant, string rail, string proof) =>
        EntityId.Of(tenant, EntityKinds.Proofs, KeyOf(rail, proof));

    /// <summary>The key of the entity of a transfer's reference.</summary>
    internal static string KeyOf(PaymentRail rail, string proof) => KeyOf($"{rail}", Reference.Canonical(proof));

    private static string KeyOf(string rail, string proof)
    {
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(proof.Trim()));
        return $"{rail}:{Convert.ToHexStringLower(hash.AsSpan(0, HashBytes))}";
    }

    /// <summary>What is wrong with a proof that somebody enters; null when it can be used.</summary>
    public static Refusal? FaultOf(string? proof) => proof?.Length <= LengthMax && Reference.Canonical(proof).Length > 0 ? null
        : new Refusal(Codes.Validation, $"1 to {LengthMax} characters, with letters or digits: the reference of the bank or provider, such as QK12ABC3DE.") { Field = "proof" };

    private static readonly string[] Rails =
        [.. Enum.GetNames<PaymentRail>().Union(Enum.GetNames<FundingNetwork>()), CashDeposit];

    private const int LengthMax = 200;
    private const int HashBytes = 20;
}
