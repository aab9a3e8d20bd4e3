using System.Text.Json.Nodes;

namespace Growr.Features.Accounting;

/// <summary>The closed months in the export of an organization, each with its figures.</summary>
internal sealed class MonthsFile(Months months) : IExportedFile
{
    public string Name => "months.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var closing in await months.AllAsync(tenant))
            if (await months.ReportAsync(tenant, closing.Month) is { } report)
                yield return new { closing, report = JsonNode.Parse(report) };
    }
}
