using System.Text.Json;

namespace Growr.Host.Tests.Web.Api;

/// <summary>Reads a page of a list.</summary>
internal static class PageAnswer
{
    public static IEnumerable<JsonElement> Nodes(this JsonElement page) => page.GetProperty("edges").EnumerateArray().Select(edge => edge.GetProperty("node"));

    /// <summary>
    /// Reads all pages of a list. On a shared node other tests fill the lists, so a test's own row can be on any page.
    /// </summary>
    public static async Task<List<JsonElement>> WholeListAsync(
        this ApiClient client, string list, string fields, string filter = "")
    {
        var query = $$"""
            query($after: String) { {{list}}(first: 100, after: $after, {{filter}}) {
              edges { node { {{fields}} } } pageInfo { hasNextPage endCursor } } }
            """;
        var (rows, after) = (new List<JsonElement>(), (string?)null);
        while (true)
        {
            var page = (await client.DataAsync(query, new { after })).GetProperty(list);
            rows.AddRange(page.Nodes());
            if (!page.GetProperty("pageInfo").GetProperty("hasNextPage").GetBoolean())
                return rows;
            after = page.GetProperty("pageInfo").GetProperty("endCursor").GetString();
        }
    }

    /// <summary>One field of every row of a list.</summary>
    public static async Task<List<string>> ColumnAsync(
        this ApiClient client, string list, string field, string filter = "") =>
        (await client.WholeListAsync(list, field, filter)).ConvertAll(row => $"{row.GetProperty(field)}");
}
