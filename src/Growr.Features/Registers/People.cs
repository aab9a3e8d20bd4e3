using System.Collections.Immutable;
using Growr.Features.Accounts;

namespace Growr.Features.Registers;

/// <summary>
/// The people of one organization with their names and contacts, opened once and kept in memory, as the tables have
/// them sealed and can search neither. Each use asks whether anybody changed, which costs one sum.
/// </summary>
internal sealed class People(TenantId tenant, MemberChanges members)
{
    private readonly SemaphoreSlim _turn = new(1);
    private readonly Dictionary<string, long> _versions = [];
    private MemberStamp _stamp = MemberStamp.Nobody;
    private ImmutableDictionary<ActorId, PersonEntry> _people = ImmutableDictionary<ActorId, PersonEntry>.Empty;

    public async Task<IReadOnlyDictionary<ActorId, PersonEntry>> AllAsync()
    {
        await _turn.WaitAsync();
        try
        {
            // First the sum: who changes meanwhile makes another one, and is read again next time.
            var stamp = await members.StampAsync(tenant);
            if (stamp == _stamp)
                return _people;
            var changed = await members.SinceAsync(tenant, _versions);
            _people = _people.SetItems(changed.Select(row => KeyValuePair.Create(row.User.Id, PersonEntry.Of(row))));
            foreach (var row in changed)
                _versions[row.User.Id.Value] = row.Version;
            _stamp = stamp;
            return _people;
        }
        finally
        {
            _turn.Release();
        }
    }
}
