using Growr.Actors.Payments;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Timelines;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Sheets;

/// <summary>
/// The members who get no messages, and whose signed schedule somebody should therefore compare with the sheets. A note
/// about the member by anybody but the sheet's agent counts as the visit.
/// </summary>
internal sealed class MemberVisits(AccountsStore store, AccountKeys keys, TimeProvider clock)
{
    public Task AddShortAsync(SheetView sheet, User member, int turn) =>
        store.DoAsync(db => AddAsync(db, $"{sheet.Id}:{member.Id}:{turn}", sheet, member, isShort: true));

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
        var notes = db.Notes;
        return db.Visits.AsNoTracking().Where(row => row.TenantId == tenant.Value
            && !notes.Any(note => note.UserId == row.UserId && note.At > row.At && note.AuthorId != row.AgentId))
            .ToListAsync();
    });

    private async Task<bool> AddAsync(AccountsDb db, string id, SheetView sheet, User member, bool isShort)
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
            At = clock.GetUtcNow(),
        });
        return true;
    }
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
    public required DateTimeOffset At { get; init; }
}
