using System.Collections.Concurrent;
using Growr.Features.Accounts;

namespace Growr.Features.Registers;

/// <summary>
/// The registers of organizations whose people are at work. One that nobody used for a while is given up.
/// </summary>
internal sealed class OfficeRegisters(GrowrNode node, MemberChanges changes, NameSearch names)
{
    private readonly ConcurrentDictionary<TenantId, (Register Register, DateTimeOffset UsedAt)> _open = [];

    public Register Of(TenantId tenant)
    {
        var now = node.Settings.Clock.GetUtcNow();
        foreach (var (other, (_, usedAt)) in _open)
            if (now >= usedAt + KeptFor)
                _open.TryRemove(other, out _);
        return _open
            .AddOrUpdate(
                tenant,
                _ => (new Register(node, changes, names, tenant), now),
                (_, open) => (open.Register, now)
            )
            .Register;
    }

    /// <summary>A record was erased: names that led to its person lead nowhere.</summary>
    public void Forget(TenantId tenant) => _open.TryRemove(tenant, out _);

    // Some megabytes each, for thousands of loans.
    private static readonly TimeSpan KeptFor = TimeSpan.FromMinutes(30);
}
