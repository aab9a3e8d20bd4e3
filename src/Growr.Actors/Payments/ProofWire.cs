using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Payments;

[JsonSerializable(typeof(ProofCommands.ClaimProof))]
[JsonSerializable(typeof(ProofCommands.ReleaseProof))]
[JsonSerializable(typeof(ProofEvents.ProofClaimed))]
[JsonSerializable(typeof(ProofEvents.ProofShared))]
[JsonSerializable(typeof(ProofEvents.ProofReleased))]
[JsonSerializable(typeof(GetProof))]
[JsonSerializable(typeof(ProofView))]
internal sealed partial class ProofJson : JsonSerializerContext;

/// <summary>What proofs say, by their names on the wire and in the journal.</summary>
public static class ProofWire
{
    private static readonly ProofJson Json = new(WireTypes.JsonOptions());

    public static IEnumerable<WireType> Types =>
    [
        new("proofs.claim", typeof(ProofCommands.ClaimProof), Json),
        new("proofs.release", typeof(ProofCommands.ReleaseProof), Json),
        new("proofs.claimed", typeof(ProofEvents.ProofClaimed), Json),
        new("proofs.shared", typeof(ProofEvents.ProofShared), Json),
        new("proofs.released", typeof(ProofEvents.ProofReleased), Json),
        new("proofs.get", typeof(GetProof), Json),
        new("proofs.view", typeof(ProofView), Json),
    ];
}
