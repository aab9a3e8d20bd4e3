using System.Reflection;
using Growr.Actors.Common;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Http;

namespace Growr.Host.Portals;

/// <summary>Which page is at which address, as the pages' <c>@page</c> lines have it.</summary>
internal static class PortalRoutes
{
    /// <summary>Fixed addresses come before those with a value in the same place.</summary>
    public static IReadOnlyList<(string Template, Type Page)> All { get; } =
    [
        .. from page in typeof(PortalPage).Assembly.GetExportedTypes()
           from route in page.GetCustomAttributes<RouteAttribute>()
           orderby route.Template.Count(letter => letter == '{')
           select (route.Template, page),
    ];

    /// <summary>Values in an address are IDs.</summary>
    public static PortalRoute? Find(PathString path)
    {
        var asked = (path.Value ?? "").TrimEnd('/').Split('/');
        foreach (var (template, page) in All)
        {
            var parts = template.TrimEnd('/').Split('/');
            var pairs = parts.Zip(asked, (part, value) => (Part: part, Value: value)).ToList();
            if (parts.Length == asked.Length && pairs.TrueForAll(pair => Fits(pair.Part, pair.Value)))
                return new(template, page, pairs.Where(pair => pair.Part.StartsWith('{'))
                    .ToDictionary(pair => pair.Part[1..^1], pair => (object?)pair.Value));
        }
        return null;
    }

    private static bool Fits(string part, string value) => part.StartsWith('{') ? Ids.IsValid(value) : part == value;
}

/// <summary>A page, with the values of its address.</summary>
internal sealed record PortalRoute(string Template, Type Page, Dictionary<string, object?> Values)
{
    public bool IsOpen => Page.IsDefined(typeof(OpenToAllAttribute));

    public bool IsEssential => Page.IsDefined(typeof(EssentialPageAttribute));

    public bool TakesFile => Page.IsDefined(typeof(TakesFileAttribute));
}

/// <summary>Marks a page that is shown without a session, too.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OpenToAllAttribute : Attribute;

/// <summary>Marks a page whose form may come with a file.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class TakesFileAttribute : Attribute;

/// <summary>
/// Marks a page for what <see cref="UseCases.Essential"/> names, which no quota of requests turns away.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class EssentialPageAttribute : Attribute;
