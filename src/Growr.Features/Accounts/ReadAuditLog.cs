using System.Globalization;
using Growr.Actors.Tenancy;

namespace Growr.Features.Accounts;

/// <summary>
/// The audit log of your organization, or of the node for its operators, oldest first. Each entry contains the hash of
/// the one before. What an operator did to an organization or its people is in both logs.
/// </summary>
/// <param name="First">How many entries, 1 to 100.</param>
/// <param name="After">`endCursor` of the page before.</param>
/// <param name="Id">Only entries about this ID: of the person who acted, or of what was acted on.</param>
/// <param name="Action">Only entries of this field of the API, such as approveLoan.</param>
/// <param name="From">Only entries from this instant on.</param>
/// <param name="Until">Only entries before this instant.</param>
[Named("auditLog"), Needs(Act.ReadAuditLog), ForKeys(ApiRight.ReadAuditLog), Costly]
internal sealed record ReadAuditLog(
    int First = Paging.SizeMax, string? After = null, string? Id = null, string? Action = null,
    DateTimeOffset? From = null, DateTimeOffset? Until = null) : Query<Page<AuditEntry>>, IPaging
{
    protected override async Task<Page<AuditEntry>> RunAsync(Call call)
    {
        var first = this.Size();
        if (!long.TryParse(After ?? "0", NumberStyles.None, CultureInfo.InvariantCulture, out var after)
            || after == long.MaxValue)
            throw Paging.NoCursor;
        var filter = new AuditFilter(Id, Action, From, Until);
        var rows = await call.Get<AuditLog>().ReadAsync(call.Tenant, after, first + 1, filter);
        var entries = rows.Take(first).Select(read => AuditEntry.Of(read.Row, read.IsIntact));
        return this.PageOf(entries.Select(entry => new Edge<AuditEntry>($"{entry.Seq}", entry)), rows.Count > first);
    }
}
