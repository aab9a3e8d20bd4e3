using Growr.Features.Core.Wording;
using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals;

/// <summary>What pages are made of. Components must be public, so they get what is internal by injection.</summary>
public abstract class PortalPart : ComponentBase
{
    [Inject]
    internal Visit Visit { get; set; } = null!;

    internal Words T => Visit.Words;

    /// <summary>The day of a moment where the organization is.</summary>
    internal DateOnly DayOf(DateTimeOffset at) => DateOnly.FromDateTime(
        TimeZoneInfo.ConvertTimeBySystemTimeZoneId(at, Visit.Organization?.TimeZone ?? "UTC").Date);
}
