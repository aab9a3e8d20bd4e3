using System.Reflection;
using Growr.Features.Core.Wording;
using Growr.Features.MemberFiles;
using Growr.Node.Hosting;
using Growr.Web.Http;
using Microsoft.AspNetCore.Components;

namespace Growr.Web.Portals;

/// <summary>A page at an address, as its <c>@page</c> line has it. Values in an address are IDs.</summary>
internal sealed record PortalRoute(string Template, Type Page)
{
    public static IEnumerable<PortalRoute> In(NodeFeatures features) =>
        from page in features.Types
        where page.IsSubclassOf(typeof(PortalPage))
        from route in page.GetCustomAttributes<RouteAttribute>()
        select new PortalRoute(route.Template, page);

    /// <summary>The names of the values in the address.</summary>
    public IReadOnlyList<string> Values { get; } =
        [.. Template.Split('/').Where(part => part.StartsWith('{')).Select(part => part[1..^1])];

    /// <summary>Routing ignores the case of letters, and pages that look at their own address do not.</summary>
    public bool IsAt(string path, Func<string, string> value) => Values.Select(value).All(Ids.IsValid)
        && path.TrimEnd('/') == Values
            .Aggregate(Template, (text, name) => text.Replace($"{{{name}}}", value(name), StringComparison.Ordinal))
            .TrimEnd('/');

    public static bool IsForOperators(string path) => path.TrimStart('/').Split('/')[0] == "node";

    public bool IsOpen => Page.IsDefined(typeof(OpenToAllAttribute));

    /// <summary>Whether guests or investors come here to look at a lender.</summary>
    public bool IsForOutsiders => IsOpen || Page.IsSubclassOf(typeof(Investing.InvestorPage));

    /// <summary>Its code leads to the organization, and it looks the same whoever is signed in.</summary>
    public bool IsPayLink => Page == typeof(Access.PayLinkPage);

    /// <summary>
    /// Whether it is shown under an organization's host name. The other open pages show all lenders or where to pay,
    /// and a browser keeps its wallet for one address.
    /// </summary>
    public bool IsUnderOwnName => IsOpen
        ? Template == "/sign-in" || Template.Split('/')[1] is "" or "join" or "forgot"
        : !IsForOperators(Template);

    public bool IsEssential => Page.IsDefined(typeof(EssentialPageAttribute));

    /// <summary>Null if the page takes no file from this person.</summary>
    public int? FileBytesMax(Visit visit) => Places.IsOffice(visit) || Page == typeof(Borrowing.Wallet)
        ? Page.GetCustomAttribute<TakesFileAttribute>()?.BytesMax
        : null;

    /// <summary>Null unless the page has a lower limit for a PDF.</summary>
    public int? PdfBytesMax => Page == typeof(Office.FilePage) ? Upload.BytesMax : null;

    /// <summary>A scan that is too large to be read may be a picture or a PDF, so it is told both limits.</summary>
    public RefusedError TooLarge(int? fileBytesMax, Words words) => fileBytesMax switch
    {
        null => new(Codes.Validation, words["This is too large."]),
        _ when Page == typeof(Office.FilePage) => Upload.TooLarge,
        int bytes and < UploadedFile.Megabyte =>
            new(Codes.Validation, words["This is too large. A file can have {0} kB.", bytes / 1024]),
        int bytes =>
            new(Codes.Validation, words["This is too large. A file can have {0} MB.", bytes / UploadedFile.Megabyte]),
    };
}

/// <summary>Marks a page that is shown without a session, too.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OpenToAllAttribute : Attribute;

/// <summary>Marks a page whose form may come with a file.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class TakesFileAttribute(int bytesMax = 20 * UploadedFile.Megabyte) : Attribute
{
    public int BytesMax => bytesMax;
}

/// <summary>
/// Marks a page for use cases with <see cref="EssentialAttribute"/>, which no quota of requests turns away.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class EssentialPageAttribute : Attribute;
