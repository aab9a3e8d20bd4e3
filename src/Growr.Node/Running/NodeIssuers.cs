using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Trust;

namespace Growr.Node.Running;

/// <summary>
/// Keeps the keys, status lists and trust of all organizations in memory, for verifying. They are read from the
/// journal, so no entity is woken, and it does not matter on which member an organization lives. Safe for many threads.
/// </summary>
internal sealed class NodeIssuers(GrowrNode node, Database database)
{
    private readonly JournalTails _journal = new(database, WireSerializer.In(node.Actors), IssuerFacts.Events);
    private readonly ConcurrentDictionary<TenantId, IssuerFacts> _facts = [];
    private readonly ConcurrentDictionary<EntityId, long> _readTo = [];
    private readonly Lock _turn = new();

    /// <summary>When it returns, everything counts here that these organizations stored before the call.</summary>
    /// <exception cref="StorageException">The database is away.</exception>
    public Task LearnAsync(params IReadOnlyCollection<TenantId> tenants) =>
        tenants.Count == 0 ? Task.CompletedTask : Task.Run(() => Learn(tenants));

    /// <summary>Learns of those organizations that are not known yet.</summary>
    public Task LearnNewAsync() =>
        LearnAsync([.. node.Organizations.Select(one => one.Id).Where(tenant => !_facts.ContainsKey(tenant))]);

    /// <summary>Reads an organization from its first event, because its events were replaced.</summary>
    public Task LearnAgainAsync(TenantId tenant)
    {
        lock (_turn)
        {
            _facts.TryRemove(tenant, out _);
            _readTo.TryRemove(IssuingGateway.IdOf(tenant), out _);
            _readTo.TryRemove(TrustList.IdOf(tenant), out _);
            node.StatusLists.Clear(tenant);
            node.Identities.Forget(tenant);
        }
        return LearnAsync(tenant);
    }

    /// <summary>Whom an organization trusts; when it returns, that is how it verifies.</summary>
    public async Task<TrustView> TrustAsync(TenantId tenant)
    {
        await LearnAsync(tenant);
        return _facts[tenant].Trusted;
    }

    /// <summary>Gives an organization another key; when it returns, its document and its lists use it.</summary>
    public async Task<CommandReply> RotateKeyAsync(TenantId tenant, CommandId command, ActorId by)
    {
        var reply = await node.Entities.Send(new IssuerCommands.RotateKey(IssuingGateway.IdOf(tenant), command, by)
        {
            FirstKey = node.Identities.FirstKeyOf(tenant),
        });
        // Without an answer there may be a new key, too. What the retired one signs would fail after the next start.
        if (reply is not Replies.Refused { Refusal.Code: not Codes.Timeout })
            await UntilAnswered.DoAsync(() => AskForKeysAsync(tenant), node.Stopping);
        return reply;
    }

    /// <summary>Where a status list is served: once for what was issued as a did:key, once for the did:web.</summary>
    public ImmutableArray<StatusPlace> StatusPlaces(TenantId tenant)
    {
        var (identities, lists) = (node.Identities, $"{node.Settings.PublicUrl}/status-lists/{tenant}");
        var byKey = new StatusPlace($"{lists}/1", identities.KeyOf(tenant));
        return identities.WebNameOf(tenant) is null
            ? [byKey]
            : [byKey, new StatusPlace($"{lists}/2", identities.IssuerOf(tenant, DateTimeOffset.MaxValue))];
    }

    // Unlike the journal, the entity answers only after a command that is still on its way.
    private async Task AskForKeysAsync(TenantId tenant)
    {
        if (await node.Entities.Query<IssuerKeys>(new IssuerQueries.GetKeys(IssuingGateway.IdOf(tenant))) is { } keys)
            node.Identities.Use(tenant, keys);
        await node.StatusLists.RefreshAsync(tenant);
    }

    private void Learn(IReadOnlyCollection<TenantId> tenants)
    {
        try { LearnTogether(tenants); }
        // One statement for all does not tell whose event it is.
        catch (SerializationException)
        {
            foreach (var tenant in tenants)
                try { LearnTogether([tenant]); }
                catch (SerializationException damage) { node.Guard.StopIfDamaged(tenant, damage); }
        }
    }

    private void LearnTogether(IReadOnlyCollection<TenantId> tenants)
    {
        var known = tenants
            .Distinct()
            .SelectMany(tenant => (EntityId[])[IssuingGateway.IdOf(tenant), TrustList.IdOf(tenant)])
            .ToDictionary(id => $"{id}", id => _readTo.GetValueOrDefault(id));
        var found = _journal.Read(known).ToLookup(row => row.Entity.Tenant);
        lock (_turn)
            foreach (var tenant in tenants)
                node.Guard.Require(tenant, () => Apply(tenant, found[tenant]));
    }

    private void Apply(TenantId tenant, IEnumerable<(EntityId Entity, long Seq, object? Event)> rows)
    {
        var before = _facts.GetValueOrDefault(tenant);
        // Another thread may have read the same rows.
        var unread = rows.Where(row => row.Seq > _readTo.GetValueOrDefault(row.Entity)).ToList();
        var facts = unread.Aggregate(before ?? IssuerFacts.Empty(tenant),
            (known, row) => row.Event is null ? known : known.Apply(row.Event));
        if (!ReferenceEquals(facts, before))
            Use(tenant, facts);
        // Last, so that a fault skips no revocation.
        foreach (var row in unread)
            _readTo[row.Entity] = row.Seq;
    }

    private void Use(TenantId tenant, IssuerFacts facts)
    {
        node.Identities.Use(tenant, facts.Keys);
        node.StatusLists.Use(tenant, facts.Status);
        node.Verifiers.UseTrustList(tenant, facts.Trusted);
        _facts[tenant] = facts;
    }
}
