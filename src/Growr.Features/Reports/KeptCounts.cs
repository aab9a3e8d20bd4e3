namespace Growr.Features.Reports;

/// <summary>The running counts between their uses. Those that were not used for the longest time give way.</summary>
internal sealed class KeptCounts
{
    public const int PerOrganizationMax = 6, CountsMax = 256;

    // The one that was used last is at the end.
    private readonly List<(TenantId Tenant, RunningCount Count)> _kept = [];

    public List<TenantId> Tenants
    {
        get
        {
            lock (_kept)
                return [.. _kept.Select(one => one.Tenant).Distinct()];
        }
    }

    /// <summary>Runs work on the count of a period. If the work throws, the count is dropped.</summary>
    /// <param name="tenant">Whose count it is.</param>
    /// <param name="from">The first day.</param>
    /// <param name="until">The last day.</param>
    /// <param name="work">Has the count to itself.</param>
    /// <param name="resume">Asked for a count if none is in memory.</param>
    public T Use<T>(
        TenantId tenant, DateOnly from, DateOnly until, Func<RunningCount, T> work, Func<RunningCount?>? resume = null)
    {
        var count = Take(tenant, from, until) ?? resume?.Invoke() ?? new(from);
        var result = work(count);
        lock (_kept)
        {
            _kept.Add((tenant, count));
            if (_kept.Count(one => one.Tenant == tenant) > PerOrganizationMax)
                _kept.RemoveAt(_kept.FindIndex(one => one.Tenant == tenant));
            if (_kept.Count > CountsMax)
                _kept.RemoveAt(0);
        }
        return result;
    }

    public void Forget(TenantId tenant)
    {
        lock (_kept)
            _kept.RemoveAll(one => one.Tenant == tenant);
    }

    private RunningCount? Take(TenantId tenant, DateOnly from, DateOnly until)
    {
        lock (_kept)
        {
            var nearest = _kept.Where(one => one.Tenant == tenant).Select(one => one.Count)
                .Where(count => count.From == from && count.Reaches(until)).MaxBy(count => count.Until);
            _kept.RemoveAll(one => one.Count == nearest);
            return nearest;
        }
    }
}
