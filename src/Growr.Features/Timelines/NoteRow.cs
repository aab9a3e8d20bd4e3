using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Timelines;

/// <summary>
/// What an admin or agent has noted about a borrower. It names no loan, because a borrower who erases their record must
/// not stay linked to one.
/// </summary>
internal sealed class NoteRow : ISealedRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }

    /// <summary>The borrower.</summary>
    public required string UserId { get; init; }

    public required string AuthorId { get; init; }
    public required DateTimeOffset At { get; init; }
    public required bool IsForAdmins { get; init; }

    /// <summary>Encrypted with the data key of the organization.</summary>
    public byte[] Text { get; private set; } = [];

    public string Open(AccountKeys keys) => keys.Open(this, "note", Text);

    public void Seal(AccountKeys keys, string text) => Text = keys.Seal(this, "note", text);

    /// <summary>Now, or just after a member's newest note, so that a clock that stands keeps the order.</summary>
    public static async Task<DateTimeOffset> AfterAllAsync(AccountsDb db, string user, DateTimeOffset now) =>
        await db.Notes.Where(note => note.UserId == user && note.At >= now).OrderByDescending(note => note.At)
            .FirstOrDefaultAsync() is { } newest ? newest.At.AddMilliseconds(1) : now;
}
