using System.Collections.Concurrent;
using Growr.Actors.Books;
using Growr.Actors.Feeds;
using Growr.Actors.Marketplace.Watching;
using Growr.Actors.Tenancy;
using Growr.Features.Operating;
using Growr.Hypercore.Bee;

namespace Growr.Features.Network.Watching;

/// <summary>Measures our organizations' public rows as other nodes do, which would hide one without a word.</summary>
internal sealed class OwnRowsGauge(GrowrNode node, OwnNetwork network) : ILimitGauge
{
    private readonly ConcurrentDictionary<TenantId, (ulong LoansBlocks, Fullness Fullness)> _measured = [];

    public Task<List<LimitReading>> OfAsync(Organization organization) => Task.FromResult<List<LimitReading>>(
        network.IsOn && FullnessOf(organization.Id) is { } fullness ? [new(LimitKind.PublicRows, fullness)] : []);

    /// <summary>The rows are read again when the public loan book has grown, which is at most once a day.</summary>
    /// <returns>Null without public books that can be read.</returns>
    public Fullness? FullnessOf(TenantId tenant)
    {
        if (BookOf("loans") is not { } loans || BookOf("projects") is not { } projects) return null;
        try
        {
            var length = loans.LengthBlocks;
            if (!_measured.TryGetValue(tenant, out var known) || known.LoansBlocks != length)
                _measured[tenant] = known = (length, Measure(loans, projects));
            return known.Fullness;
        }
        catch (CoreOutOfServiceException)
        {
            // The admins' other work must still be listed. The operator has an alarm.
            return null;
        }

        CoreBeeBlocks? BookOf(string name) => node.Books.GetValueOrDefault(tenant)?.Handles
            .FirstOrDefault(book => book.Kind.IsPublic && book.Kind.Name == name) is { } open ? new(open.Core) : null;
    }

    private static Fullness Measure(CoreBeeBlocks loans, CoreBeeBlocks projects) =>
        ForeignRows.Below(BookKeys.AllAggregates, loans, loans.LengthBlocks) is { } months
        && ForeignRows.Below(BookKeys.AllProjects, projects, projects.LengthBlocks) is { } offers
            ? ForeignRows.FullnessOf(months.Concat(offers).ToDictionary())
            : new(ForeignRows.RowsMax, ForeignRows.RowsMax);
}
