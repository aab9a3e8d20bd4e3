using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Timelines;

/// <summary>
/// Notes a call or a visit in the timeline of a borrower and their loans. The note is encrypted, and is erased with the
/// borrower. Always true.
/// </summary>
/// <param name="BorrowerId">ID of the borrower's account.</param>
/// <param name="Text">The note, up to 500 characters.</param>
/// <param name="IsForAdmins">True to hide it from agents. For admins.</param>
[Needs(Act.ReadLoans), OnRepeat(Repeat.KeptAnswer, UsesId = true)]
internal sealed record AddNote(ActorId BorrowerId, string Text, bool IsForAdmins = false) : Command<bool>
{
    protected override async Task<bool> RunAsync(Call call)
    {
        await call.BorrowerInReachAsync(BorrowerId);
        var text = Input.Words(Text);
        if (IsForAdmins)
            call.Needs(Scope.OwnOrganization);
        return (await call.Get<AccountsStore>().DoAsync(db => StoreAsync(call, db, text))).OrThrow();
    }

    private async Task<Answer<bool>> StoreAsync(Call call, AccountsDb db, string text)
    {
        if (await db.Users.FindAsync(BorrowerId.Value)
            is not { Status: not (UserStatus.Erased or UserStatus.Left) } user)
            return MemberAccess.NoSuchUser.Refusal;
        var taken = await call.Get<DoneCommands>().TakeAsync(db, call, "note", user.Id, text, $"{IsForAdmins}");
        if (taken is not Answer<bool>.Granted { Value: false })
            return taken;
        if (await db.Notes.CountAsync(row => row.UserId == user.Id) >= NotesMax)
            return UserAccounts.Dropped(db, new Refusal(
                Codes.LimitExceeded, $"A borrower can have {NotesMax} notes. Remove an old one first."));
        var note = new NoteRow
        {
            Id = Ids.NewRandom(),
            TenantId = user.TenantId,
            UserId = user.Id,
            AuthorId = call.User.Value,
            At = await NoteRow.AfterAllAsync(db, user.Id, call.Now),
            IsForAdmins = IsForAdmins,
        };
        note.Seal(call.Get<AccountKeys>(), text);
        db.Notes.Add(note);
        // An erasure at the same moment conflicts with this, so it cannot miss the note.
        user.Version++;
        return true;
    }

    // A timeline reads all notes of its borrower. This is one a week for twenty years.
    private const int NotesMax = 1_000;
}
