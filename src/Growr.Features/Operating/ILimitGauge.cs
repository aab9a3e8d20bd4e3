using Growr.Actors.Tenancy;

namespace Growr.Features.Operating;

/// <summary>
/// Measures the limits of a feature that are approached over the years. Those that are near are in
/// <see cref="ListNearLimits"/>, and so in the list of work of the people who can act.
/// </summary>
internal interface ILimitGauge
{
    Task<List<LimitReading>> OfAsync(Organization organization) => Task.FromResult<List<LimitReading>>([]);

    Task<List<LimitReading>> OfNodeAsync() => Task.FromResult<List<LimitReading>>([]);
}

/// <summary>How much of one limit is used, and by which other node.</summary>
internal sealed record LimitReading(LimitKind Kind, Fullness Fullness, string? NodeDid = null);
