using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Guarantees;
using Growr.Features.Help;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Features.Registers;
using Microsoft.EntityFrameworkCore;

namespace Growr.Features.Timelines;

/// <summary>
/// Who did what, how much and why, by business date and newest first: for one loan, or for a borrower with all their
/// loans. For admins, and for the agent who visits the borrower.
/// </summary>
/// <param name="LoanKey">Key of the loan. Its timeline has the borrower's notes since it was entered.</param>
/// <param name="BorrowerId">Instead of a loan: ID of the borrower's account.</param>
/// <param name="Kind">Only entries of this kind.</param>
[Named("timeline"), Needs(Act.ReadLoans), Costly]
internal sealed record GetTimeline(LoanKey? LoanKey = null, ActorId? BorrowerId = null, TimelineKind? Kind = null)
    : ListQuery<Page<TimelineEntry>>
{
    protected override async Task<Page<TimelineEntry>> RunAsync(Call call)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        Input.Either(LoanKey, BorrowerId);
        var (borrower, loans) = await SubjectAsync(call);
        var dayOf = await call.Node.Dates.DaysOfAsync(call.Organization);
        var all = loans.SelectMany(loan => new LoanTimeline(EventsOf(call, loan), dayOf).Entries()).ToList();
        var since = LoanKey is null ? default : all.Min(one => one.At);
        if (borrower is not null)
            all.AddRange((await OfPersonAsync(call, borrower, dayOf)).Where(one => one.At >= since));
        if (LoanKey is null)
            all.Add(new(TimelineKind.Joined, dayOf(borrower!.CreatedAt), borrower.CreatedAt) { Key = "joined" });
        all.RemoveAll(one => (Kind ?? one.Kind) != one.Kind || (one.IsForAdmins && !call.May(Act.MoveLoans)));
        var staff = await call.Get<People>()
            .FindAsync(call.Tenant, all.SelectMany(one => (ActorId?[])[one.First, one.Second]).OfType<ActorId>());
        return await this.PageOfAsync(all, "timeline/", one => one.Place, async one => one with
        {
            By = NameOf(one.First),
            ConfirmedBy = one.Second == one.First ? null : NameOf(one.Second),
            Guarantor = one.Guarantee is { } number
                ? await GuarantorAsync(call, loans.First(loan => loan.Key == one.LoanKey), number)
                : null,
            // An earlier release has stored reasons unsealed; these are not shown after an erasure either.
            Text = one.SealedReason is { } box && borrower is not null
                ? await call.Get<BorrowerTexts>().OpenedAsync(call.Tenant, box)
                : one.Text,
        });

        string? NameOf(ActorId? actor) => actor is not { } id ? null
            : loans.Any(loan => loan.UserDid == id.Value) ? borrower?.Name
            : staff.GetValueOrDefault(id) is { Name: not "" } person
                && (person.Type != UserType.Borrower || id == borrower?.Id) ? person.Name
            : null;
    }

    private static async Task<string?> GuarantorAsync(Call call, LoanView loan, int number) =>
        (await GuaranteeShown.OfAsync(call, new(loan, await call.Get<Guarantors>().OfAsync(loan, number))))
        .Guarantor?.Name;

    private async Task<(User? Borrower, IReadOnlyList<LoanView> Loans)> SubjectAsync(Call call)
    {
        var lookup = call.Get<LoanLookup>();
        if (BorrowerId is { } id)
            return (await call.BorrowerInReachAsync(id), await lookup.LoansOfAsync(call.Tenant, id));
        var loan = await call.LoanAsync(LoanKey!.Value);
        return (await lookup.BorrowerOfAsync(call.Tenant, loan), [loan]);
    }

    private static IReadOnlyList<StoredEvent> EventsOf(Call call, LoanView loan)
    {
        var own = call.Node.Journal.ReadOf([call.IdOf(loan.Key)], long.MaxValue);
        var payments = own.Select(one => LoanTimeline.PaymentOf(one.Event)).OfType<PaymentKey>().Distinct();
        return [.. own, .. call.Node.Journal.ReadOf(payments.Select(key => call.IdOf(key)), long.MaxValue)];
    }

    private static Task<List<TimelineEntry>> OfPersonAsync(Call call, User user, Func<DateTimeOffset, DateOnly> dayOf)
    {
        var id = user.Id.Value;
        return call.Get<AccountsStore>().DoAsync<List<TimelineEntry>>(async db =>
        [
            .. from note in await db.Notes.AsNoTracking().Where(row => row.UserId == id).ToListAsync()
               select Entry(TimelineKind.Note, note.At, note.Id) with
               {
                   First = new(note.AuthorId),
                   Text = note.Open(call.Get<AccountKeys>()),
                   NoteId = call.MayRemove(note) ? note.Id : null,
                   IsForAdmins = note.IsForAdmins,
               },
            .. from asked in await db.HelpRequests.AsNoTracking().Where(row => row.UserId == id).ToListAsync()
               select Entry(TimelineKind.CallWanted, asked.AskedAt, asked.Id) with
               {
                   First = user.Id,
                   Topic = asked.Kind,
                   IsForAdmins = asked.Kind == HelpKind.Complaint,
               },
        ]);

        TimelineEntry Entry(TimelineKind kind, DateTimeOffset at, string key) =>
            new(kind, dayOf(at), at) { Key = $"0{key}" };
    }
}
