using System.Text.Json;

namespace Growr.Host.Tests.Web.Api;

/// <summary>Reads a page of a list.</summary>
internal static class PageAnswer
{
    public static IEnumerable<JsonElement> Nodes(this JsonElement page) => page.GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node"));
}
