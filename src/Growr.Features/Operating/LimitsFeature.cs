using Growr.Actors.Tenancy;
using Growr.Features.Core.Metering;
using Growr.Node.Hosting;

namespace Growr.Features.Operating;

/// <summary>Warns of the limits that every organization has.</summary>
internal sealed class LimitsFeature : IFeature
{
    public void AddTo(NodeBuilder node) => node.Service<ILimitGauge, OrganizationGauge>();
}

/// <summary>Measures an organization's calendar and its quota.</summary>
internal sealed class OrganizationGauge(GrowrNode node, UsageMeter usage) : ILimitGauge
{
    public async Task<List<LimitReading>> OfAsync(Organization organization)
    {
        List<LimitReading> readings =
            [new(LimitKind.Holidays, new(organization.WorkingDays?.Holidays.Length ?? 0, WorkingDays.HolidaysMax))];
        if (organization.Quota?.StoredBytes is { } bytesMax)
            readings.Add(
                new(LimitKind.StoredBytes, new(await node.Tenancy.Quotas.StoredBytesAsync(organization.Id), bytesMax)));
        if (organization.Quota?.TextsPerMonth is { } textsMax)
            readings.Add(new(LimitKind.Texts, await usage.TextsAsync(organization.Id, textsMax)));
        return readings;
    }
}
