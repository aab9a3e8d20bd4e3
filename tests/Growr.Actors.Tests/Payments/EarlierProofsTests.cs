using Growr.Actors.Common;
using Growr.Actors.Payments;
using Growr.Actors.Tests.Support;
using static Growr.Actors.Tests.Payments.PaymentExamples;

namespace Growr.Actors.Tests.Payments;

public sealed class EarlierProofsTests : IDisposable
{
    private const string Typed = "qk12 abc3de.";

    private readonly TempFolder _folder = new();
    private readonly List<TenantId> _damaged = [];

    [Fact]
    public async Task A_proof_that_was_used_before_it_had_a_canonical_form_stays_used_also_beside_a_damaged_event()
    {
        await using var node = await StartAsync();
        node.Router.Tell(AddRepayment() with { Proof = Typed }); // its loan never answers: the text is in the first event
        await node.Ask<PaymentView>(new PaymentQueries.GetPayment(PaymentId));
        await node.Ask<Replies.Done>(Claim(ProofIds.AsTyped(PaymentId.Tenant, "MobileMoney", Typed), "earlier"));
        node.Change("""
            INSERT INTO journal (created, deleted, persistence_id, sequence_number, message, manifest, identifier)
            SELECT created, deleted, 'neighbour/payments/damaged', 1, x'7b', manifest, identifier FROM journal LIMIT 1
            """);
        foreach (var claim in Read(node))
            await node.Ask<Replies.Done>(claim);
        Assert.Equal(new TenantId("neighbour"), Assert.Single(_damaged));
        var again = await node.Ask<Replies.Refused>(
            Claim(ProofIds.Of(PaymentId.Tenant, "MobileMoney", "QK12ABC3DE"), "later")
        );
        Assert.Equal(Codes.Duplicate, again.Refusal.Code);
    }

    [Fact]
    public async Task What_was_given_up_or_typed_in_canonical_form_is_left_as_it_is()
    {
        await using var node = await StartAsync();
        node.Router.Tell(AddRepayment() with { Proof = Typed });
        await node.Ask<PaymentView>(new PaymentQueries.GetPayment(PaymentId));
        var id = ProofIds.AsTyped(PaymentId.Tenant, "MobileMoney", Typed);
        await node.Ask<Replies.Done>(Claim(id, "earlier"));
        await node.Ask<Replies.Done>(
            new ProofCommands.ReleaseProof(id, new CommandId("release"), ActorId.System, "earlier")
        );
        await node.Ask<Replies.Done>(Claim(ProofIds.Of(PaymentId.Tenant, "MobileMoney", "QK99"), "other"));
        Assert.Empty(Read(node));
    }

    public void Dispose() => _folder.Dispose();

    private IReadOnlyList<ProofCommands.ClaimProof> Read(TestNode node) =>
        EarlierProofs.Read(node.Journal, WireSerializer.In(node.System).Types, (tenant, _) => _damaged.Add(tenant));

    private static ProofCommands.ClaimProof Claim(EntityId id, string holder) =>
        new(id, new CommandId($"claim-{holder}"), ActorId.System, holder);

    private Task<TestNode> StartAsync() =>
        TestNode.StartAsync(_folder, WireTypes.Of(CommonWire.Types, PaymentWire.Types, ProofWire.Types), node =>
            node.WithEntities(
                new EntityActors()
                    .Add<Payment, IPaymentCommand, IPaymentEvent>(EntityKinds.Payments, TimeProvider.System)
                    .Add<Proof, IProofCommand, IProofEvent>(EntityKinds.Proofs, TimeProvider.System)
            )
        );
}
