using Growr.Actors.Payments;
using Growr.Features.Core.Store;

namespace Growr.Features.Payments;

/// <summary>
/// Finds the transfers that have a rest. Each is noted before it changes and forgotten only afterwards, so that no
/// crash can hide one.
/// </summary>
internal sealed class UndividedTransfers(GrowrNode node, AccountsStore store)
{
    private readonly KeyedLock _turns = new();

    public Task<T> ChangeAsync<T>(EntityId proof, Func<Task<T>> change) => _turns.RunAsync([proof.Key], async () =>
    {
        node.Release.Require(Releases.Fifth);
        await store.WriteAsync(new Sql(Insert, $"{proof}", proof.Tenant.Value));
        try
        {
            var answer = await change();
            await ForgetIfDividedAsync(proof);
            return answer;
        }
        catch (RefusedError refused) when (!refused.Refusal.Retryable)
        {
            await ForgetIfDividedAsync(proof);
            throw;
        }
    });

    public async Task<IEnumerable<JointTransfer>> OfAsync(TenantId tenant)
    {
        var proofs = await store.ReadAsync(new(Select, tenant.Value), row => EntityId.Parse(row.GetString(0)));
        return (await Task.WhenAll(proofs.Select(FindAsync))).SelectMany(transfers => transfers);
    }

    private async Task ForgetIfDividedAsync(EntityId proof)
    {
        if (await FindAsync(proof) is [])
            await store.WriteAsync(new Sql(Delete, $"{proof}"));
    }

    // The rest of reported money is on the list of mobile money.
    private async Task<List<JointTransfer>> FindAsync(EntityId proof) => (await node.ProofHolders.TransfersAsync(proof))
        .FindAll(transfer => transfer is { Rest.IsPositive: true, IsReported: false });

    private const string Select = """SELECT "Id" FROM undivided_transfers WHERE "TenantId" = @p1""";
    private const string Delete = """DELETE FROM undivided_transfers WHERE "Id" = @p1""";

    private const string Insert =
        """INSERT INTO undivided_transfers ("Id", "TenantId") VALUES (@p1, @p2) ON CONFLICT ("Id") DO NOTHING""";
}
