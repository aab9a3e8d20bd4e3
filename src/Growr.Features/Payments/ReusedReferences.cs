using Growr.Actors.Payments;

namespace Growr.Features.Payments;

/// <summary>
/// Admits money under a reference that other money has, once a person has stated that the bank repeated it. The entry
/// becomes a holder of the proof beforehand, so its own claim is granted unless an equal entry has come meanwhile.
/// </summary>
internal sealed class ReusedReferences(GrowrNode node)
{
    // By organization, so that two equal entries do not both pass.
    private readonly KeyedLock _turns = new();

    /// <summary>
    /// Checks and sends in one turn for each organization, on all members, so that two equal entries cannot both pass.
    /// </summary>
    /// <exception cref="RefusedError">VALIDATION, DUPLICATE.</exception>
    /// <exception cref="StorageException">The database is away, or another member takes too long.</exception>
    public async Task<T> EnterAsync<T>(Call call, Reuse reuse, Func<Task<T>> send)
    {
        var proof = ProofIds.Of(call.OwnTenant, reuse.Rail, reuse.Use.Reference);
        using var turn = await _turns.AcquireAsync([call.Tenant.Value]);
        // A request on a former home goes on beside those of the new one.
        await using var alone = node.Folder.Journal is PostgresDatabase server
            ? await server.HoldBrieflyAsync(new DatabaseLock(Locks.References, EntityExtractor.ShardOf(call.Tenant)))
            : null;
        // A float has other entries, and any other holder is this entry itself.
        var own = reuse.Rail == ProofIds.CashDeposit ? null : reuse.Holder;
        await CompareAsync(call.Tenant, reuse.Use, own);
        // A float gives up a slip by itself, and a proposal keeps its share while it waits.
        var isNewHolder = own is not null && !await node.ProofHolders.HoldsAsync(proof, own);
        var share = new ProofCommands.ClaimProof(proof, new(Ids.NewRandom()), call.User, reuse.Holder);
        (await node.Entities.Send(share with { IsApart = true })).OrThrow();
        // Until now, money that states no reuse could take the reference. A slip has no later claim that would notice.
        if (own is null)
            await CompareAsync(call.Tenant, reuse.Use, own);
        try
        {
            return await send();
        }
        catch (RefusedError) when (isNewHolder)
        {
            await ReleaseIfUnusedAsync(call, reuse);
            throw;
        }
    }

    private async Task ReleaseIfUnusedAsync(Call call, Reuse reuse)
    {
        if (await node.ProofHolders.HasMoneyAsync(reuse.Holder))
            return;
        var proof = ProofIds.Of(call.OwnTenant, reuse.Rail, reuse.Use.Reference);
        (await node.Entities.Send(new ProofCommands.ReleaseProof(proof, new(Ids.NewRandom()), call.User, reuse.Holder)))
            .OrThrow();
    }

    private async Task CompareAsync(TenantId tenant, ReferenceUse use, string? except)
    {
        if (use.FaultBeside(await node.ProofHolders.UsesAsync(tenant, use.Reference, except)) is { } fault)
            throw new RefusedError(fault);
    }
}

/// <summary>An entry that may have the reference of other money.</summary>
/// <param name="Holder">The payment, entry of capital or float that will claim the proof.</param>
/// <param name="Use">Its money.</param>
internal sealed record Reuse(string Holder, ReferenceUse Use)
{
    /// <summary>The rail on which it claims the proof.</summary>
    public string Rail { get; init; } = $"{PaymentRail.Bank}";

    /// <exception cref="RefusedError">VALIDATION: no day was named.</exception>
    public static DateOnly DayOf(DateOnly? valueDate) => valueDate ?? throw RefusedError.Invalid(
        "valueDate", "Give the day in the statement. It tells this payment from others with the same reference.");

    public static Reuse OfPayment(
        EntityId payment, PaymentRail rail, string proof, Money amount, Money? transferTotal, DateOnly on) => new(
        $"{payment}",
        new(proof, transferTotal ?? amount, on, rail == PaymentRail.Bank) { IsPart = transferTotal is not null });

    /// <remarks>Capital of another network claims another proof than the bank's, and so gains nothing.</remarks>
    public static Reuse OfCapital(
        EntityId funds, FundingKey key, string? source, string proof, Money amount, DateOnly on) =>
        new($"{funds}/{key}", new(proof, amount, on, IsAtBank: true) { Capital = (new(funds.Key), source) });
}
