namespace Growr.Features.Sheets;

/// <summary>The members who are still to be visited, in the export of an organization.</summary>
internal sealed class VisitsFile(MemberVisits visits) : IExportedFile
{
    public string Name => "visits.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var row in await visits.OpenAsync(tenant))
            yield return new { row.UserId, row.SheetId, On = DateOnly.FromDayNumber(row.Day), row.IsShort };
    }
}
