using Growr.Actors.Payments;

namespace Growr.Features.Payments;

/// <summary>Cash that goes to the bank or comes from it, each time with a reference that counts once.</summary>
internal static class CashSlips
{
    /// <summary>The floats of all agents and admins, and that of the office.</summary>
    public static Task<List<CashFloatView>> AllAsync(GrowrNode node, TenantId tenant) =>
        OfAsync(node, tenant, node.Tenancy.Tables.Accounts.Use(connection => connection.Rows(
            """SELECT "Id" FROM users WHERE "TenantId" = @p1 AND "Type" IN ('ORIGINATOR_AGENT', 'ORIGINATOR_ADMIN')""",
            row => new ActorId(row.GetString(0)), tenant.Value)));

    /// <summary>The floats of some people, and that of the office.</summary>
    public static async Task<List<CashFloatView>> OfAsync(
        GrowrNode node, TenantId tenant, IEnumerable<ActorId> people) =>
    [
        .. (await Task.WhenAll(people.Append(CashFloat.Office).Distinct().Select(person =>
            FindAsync(node, CashFloat.IdOf(tenant, person))))).OfType<CashFloatView>(),
    ];

    /// <summary>Claims a reference for a float, and sends the command that uses it.</summary>
    /// <exception cref="RefusedError">DUPLICATE, or as the float refuses.</exception>
    public static async Task EnterSlipAsync(this Call call, string reference, ICashFloatCommand command)
    {
        var (node, holder) = (call.Node, $"{command.EntityId}");
        var slip = ProofIds.Of(call.OwnTenant, ProofIds.CashDeposit, reference);
        // One slip belongs to one float, which knows whether it has had it before.
        (await node.ProofGuard.ClaimAsync(node.Entities, new(slip, new(Ids.NewRandom()), call.User, holder), reference))
            .OrThrow();
        var reply = await node.Entities.Send(command);
        // What was not entered leaves the slip to its owner.
        if (reply is Replies.Refused && (await FindAsync(node, command.EntityId))?.Slips.Any(IsOfSlip) != true)
            (await node.Entities.Send(new ProofCommands.ReleaseProof(slip, new(Ids.NewRandom()), call.User, holder)))
                .OrThrow();
        reply.OrThrow();

        bool IsOfSlip(CashDeposit known) => Reference.Canonical(known.Reference) == Reference.Canonical(reference);
    }

    private static Task<CashFloatView?> FindAsync(GrowrNode node, EntityId id) =>
        node.Entities.Query<CashFloatView>(new CashFloatQueries.GetCashFloat(id));
}
