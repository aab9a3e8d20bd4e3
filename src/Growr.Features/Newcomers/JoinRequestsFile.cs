namespace Growr.Features.Newcomers;

/// <summary>The open requests of newcomers in the export of an organization.</summary>
internal sealed class JoinRequestsFile(JoinRequests requests) : IExportedFile
{
    public string Name => "join-requests.jsonl";

    public async IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books)
    {
        foreach (var request in (await requests.OpenAsync(tenant)).OrderBy(one => one.AskedAt))
            yield return request;
    }
}
