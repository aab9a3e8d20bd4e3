namespace Growr.Features.Core;

/// <summary>Which entries of the audit log somebody looks for; what is null leaves all.</summary>
/// <param name="Id">Who did it, or to whom or what it was done.</param>
/// <param name="Action">What, as the API calls it.</param>
/// <param name="From">The first instant.</param>
/// <param name="Until">The first instant after it.</param>
internal sealed record AuditFilter(string? Id, string? Action, DateTimeOffset? From, DateTimeOffset? Until)
{
    public IQueryable<AuditRow> Of(IQueryable<AuditRow> rows)
    {
        if (Id is not null) rows = rows.Where(row => row.Actor == Id || row.Target == Id);
        if (Action is not null) rows = rows.Where(row => row.Action == Action);
        if (From is { } from) rows = rows.Where(row => row.At >= from);
        if (Until is { } until) rows = rows.Where(row => row.At < until);
        return rows;
    }
}
