using System.Text.Json;
using Growr.Actors.Statements;
using Growr.Features.Statements;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Endpoints;

/// <summary>
/// What became of a file, as JSON: how many of each kind, then the lists of <c>reconcile</c>, each with at most as many
/// items as were asked for. <c>next</c> is what to send as <c>after</c>, with the same file, for the entries that
/// follow.
/// </summary>
internal sealed record StatementAnswer(Reconciliation Found, StatementForm Form, IEnumerable<SentColumn> Columns)
{
    public async Task WriteAsync(HttpContext http)
    {
        http.Response.ContentType = "application/json; charset=utf-8";
        using var json = new Utf8JsonWriter(http.Response.BodyWriter);
        json.WriteStartObject();
        json.WriteStartObject("counts");
        foreach (var outcome in Enum.GetValues<ReconciledAs>())
            json.WriteNumber(
                JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{outcome}"),
                Found.Entries.Count(one => one.Outcome == outcome)
            );
        json.WriteNumber("MISSING", Found.Missing.Length);
        json.WriteNumber("SKIPPED", Found.Skipped.Length);
        json.WriteEndObject();
        json.WriteNumber("ofOtherDays", Found.Entries.Count(one => one.DaysApart != 0));
        var rest = Found
            .Entries.Where(one =>
                one.Entry.Number > Form.After && (Form.Outcomes.Count == 0 || Form.Outcomes.Contains(one.Outcome))
            )
            .Take(Form.First + 1)
            .ToList();
        var shown = rest.Count > Form.First ? rest[..Form.First] : rest;
        await ListAsync(http, json, "entries", shown);
        await ListAsync(http, json, "missing", Found.Missing.Take(Form.First));
        await ListAsync(http, json, "skipped", Found.Skipped.Take(Form.First));
        await ListAsync(http, json, "balances", Found.Balances);
        await ListAsync(http, json, "columns", Columns.Select(one => one.Read).Distinct().Select(one => new
        {
            heading = one.Heading,
            contains = one.Contains is null ? null : JsonNamingPolicy.SnakeCaseUpper.ConvertName(one.Contains),
        }));
        if (rest.Count > Form.First)
            json.WriteNumber("next", shown[^1].Entry.Number);
        else
            json.WriteNull("next");
        json.WriteEndObject();
        await SendAsync(http, json);
    }

    /// <summary>Sent as it is written: a long list is never in memory as text.</summary>
    private static async Task ListAsync<T>(HttpContext http, Utf8JsonWriter json, string name, IEnumerable<T> items)
    {
        json.WriteStartArray(name);
        foreach (var item in items)
        {
            JsonSerializer.Serialize(json, item, Options);
            if (http.Response.BodyWriter.UnflushedBytes > BufferBytes)
                await SendAsync(http, json);
        }
        json.WriteEndArray();
    }

    private static async Task SendAsync(HttpContext http, Utf8JsonWriter json)
    {
        await json.FlushAsync(http.RequestAborted);
        await http.Response.BodyWriter.FlushAsync(http.RequestAborted);
    }

    private static readonly JsonSerializerOptions Options = WireTypes.JsonOptions();

    private const int BufferBytes = 32 * 1024;
}
