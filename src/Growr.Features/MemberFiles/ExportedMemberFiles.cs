namespace Growr.Features.MemberFiles;

/// <summary>Members' files in the export. What is retained stays out, since nothing could destroy it there.</summary>
internal sealed class ExportedMemberFiles(FileStore files, Attachments attachments) : IExportedFile
{
    public string Name => "files.jsonl";

    public IAsyncEnumerable<object> LinesAsync(TenantId tenant, BookValues books) =>
        files.AllAsync(tenant, areRetained: false)
            .Select(object (one) => MemberFile.Of(new(one.Row.UserId), one.Content));

    public async IAsyncEnumerable<(string Name, byte[]? Content)> AttachedAsync(TenantId tenant)
    {
        await foreach (var (_, file) in files.AllAsync(tenant, areRetained: false))
            foreach (var one in file.Attachments)
                yield return ($"attachments/{one.Shown.FileName}", await attachments.ContentAsync(one));
    }
}
