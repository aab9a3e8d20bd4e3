using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Timelines;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>
/// The members whom no message reaches, and whose signed schedule somebody should therefore compare with the sheets. A
/// note about the member by anybody but the sheet's agent counts as the visit.
/// </summary>
internal sealed class MemberVisits(AccountsStore store, AccountKeys keys, TimeProvider clock)
{
    /// <summary>Lists a member whose line was short; one who is texted only while such a message has failed.</summary>
    public Task AddShortAsync(SheetView sheet, User member, int turn, bool isTexted) => store.DoAsync(db => AddAsync(
        db, $"{sheet.Id}:{member.Id}:{turn}", sheet, member, isShort: true,
        isTexted ? clock.GetUtcNow() - ReceiptAhead : null));

    /// <summary>Picks one whose line was not short, once for each group and month. Nobody can foresee whom.</summary>
    public Task DrawAsync(TenantId tenant, SheetView sheet, List<User> members) => store.DoAsync(async db =>
    {
        var id = $"{tenant}:{sheet.GroupId}:{sheet.On:yyyy-MM}";
        var listed = await db.Visits.Where(row => row.TenantId == tenant.Value && row.SheetId == sheet.Id)
            .Select(row => row.UserId).ToListAsync();
        return members.Where(one => !listed.Contains(one.Id.Value))
            .MinBy(one => keys.MadeBy("visit", one.Id, new(id)), StringComparer.Ordinal) is { } drawn
            && await AddAsync(db, id, sheet, drawn, isShort: false);
    });

    public Task<List<VisitRow>> OpenAsync(TenantId tenant) => store.DoAsync(db =>
    {
        var (notes, reports) = (db.Notes, db.DeliveryReports);
        var failed = db.SentMessages.Where(sent => sent.Kind == MessageKind.News
            && (!sent.IsTaken || reports.Any(report => report.Id == sent.ReportId && report.Problem != null)));
        return db.Visits.AsNoTracking().Where(row => row.TenantId == tenant.Value
            && (row.TextedFrom == null || failed.Any(sent => sent.UserId == row.UserId && sent.At >= row.TextedFrom))
            && !notes.Any(note => note.UserId == row.UserId && note.At >= row.At && note.AuthorId != row.AgentId))
            .ToListAsync();
    });

    private async Task<bool> AddAsync(
        AccountsDb db, string id, SheetView sheet, User member, bool isShort, DateTimeOffset? textedFrom = null)
    {
        if (await db.Visits.FindAsync(id) is not null)
            return false;
        db.Visits.Add(new()
        {
            Id = id,
            TenantId = member.Tenant.Value,
            UserId = member.Id.Value,
            AgentId = sheet.AgentId.Value,
            SheetId = sheet.Id,
            Day = sheet.On.DayNumber,
            IsShort = isShort,
            TextedFrom = textedFrom,
            At = await NoteRow.AfterAllAsync(db, member.Id.Value, clock.GetUtcNow()),
        });
        return true;
    }

    // The receipt of a line goes out while the rest of its sheet is still being booked.
    private static readonly TimeSpan ReceiptAhead = TimeSpan.FromHours(1);
}

internal sealed class VisitRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string UserId { get; init; }
    public required string AgentId { get; init; }
    public required string SheetId { get; init; }

    /// <summary>The number of the sheet's day.</summary>
    public required int Day { get; init; }

    public required bool IsShort { get; init; }

    /// <summary>From when a failed message counts; null for a member who gets none.</summary>
    public required DateTimeOffset? TextedFrom { get; init; }

    public required DateTimeOffset At { get; init; }
}
