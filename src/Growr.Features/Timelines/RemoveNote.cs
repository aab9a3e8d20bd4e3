using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Timelines;

/// <summary>Deletes a note for good: your own, or for admins anybody's. False if there is no such note.</summary>
/// <param name="BorrowerId">ID of the borrower's account.</param>
/// <param name="NoteId">ID of the note.</param>
[Needs(Act.ReadLoans), Essential, OnRepeat(Repeat.KeptAnswer)]
internal sealed record RemoveNote(ActorId BorrowerId, string NoteId) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        await call.BorrowerInReachAsync(BorrowerId);
        var id = Input.Id(NoteId);
        return await call.Get<AccountsStore>().DoAsync(async db =>
        {
            if (await db.Notes.FindAsync(id) is not { } note || note.UserId != BorrowerId.Value
                || !call.MayRemove(note))
                return false;
            db.Notes.Remove(note);
            return true;
        });
    }
}
