using System.Collections.Concurrent;
using Growr.Actors.Lending;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>
/// Takes a list of guarantors or of collateral. Nothing stores the list: each row is compared with its loan, so a list
/// that comes again finds only its rest. A loan gets all its new rows with one command.
/// </summary>
internal abstract class SecurityImport(SecurityKind kind, ListForm columns)
{
    /// <exception cref="RefusedError">VALIDATION: the list cannot be read. ILLEGAL_STATE: it waits for a second admin.
    /// </exception>
    public async Task<ImportAnswer> RunAsync(Call call, SentFile file, ImportForm form)
    {
        var (lender, today) = (call.Organization, await call.TodayAsync());
        var list = await file.ReadListAsync(columns, form.Hints(lender.Currency, today, lender.TimeZone));
        if (form.IsAskedAbout(list))
            return ImportAnswer.Asking(list);
        await call.Books.CaughtUpAsync();
        await call.Node.ListsAsync(lender.Id);
        var index = await call.Get<PeopleIndex>().LinkedAsync(lender.Id);
        var members = await MembersAsync(call, index, [.. list.Rows.SelectMany(MentionsIn)], form.Confirmed);
        var loans = new IndexedLoans(index, call.Get<LoanLookup>());
        var remarks = new RowRemarks(form.Confirmed, lender.Currency);
        var rows = ReaderOf(new(new(loans.Numbered), members, loans.ImportedAndOwed), remarks, today).Read(list.Rows);

        // Until the loans have their rows, none of these people is erased, and no other loan takes an item.
        var people = await call.Get<People>().FindAsync(
            lender.Id, rows.SelectMany(row => new[] { row.Borrower?.Id, row.Guarantor?.Id }).OfType<ActorId>());
        var locks = people.Keys.Select(person => person.Value);
        using var turn = await call.Get<ApplicantLocks>().AcquireAsync(
            form.IsDryRun ? [] : locks.Append(CollateralRegister.LockOf(lender.Id)), file.Stop);
        var run = new Run(call, rows, people);
        await CompareAsync(run);
        var isDone = !form.IsDryRun
            && !(form.IsAllOrNothing && rows.Exists(row => row.Outcome == LoanOutcomeOfImport.Refused));
        if (isDone && run.New.Any())
            await (lender.ApprovalPolicy == ApprovalPolicy.Strict
                ? new SecurityListProposal(() => TakeAsync(run)).SubmitAsync(call, kind, rows)
                : TakeAsync(run));
        return new(isDone, list.Headings, ImportAnswer.Count(rows.ConvertAll(row => row.Outcome)), rows)
        {
            Sent = list.Columns,
            Notes = list.Notes,
        };
    }

    protected abstract SecurityList ReaderOf(ListedLoans loans, RowRemarks remarks, DateOnly today);

    protected virtual IEnumerable<Mention> MentionsIn(ListRow row) => [Mention.OfBorrower(row)];

    /// <summary>Finds out which of the new rows the loans have already, or cannot take.</summary>
    protected abstract Task CompareAsync(Run run);

    protected abstract Task TakeAsync(Run run);

    /// <summary>Exports give a member without a number the short one.</summary>
    private static async Task<BorrowerSearch> MembersAsync(
        Call call, IndexedPeople index, List<Mention> mentions, Confirmations confirmed)
    {
        var meant = await BorrowerSearch.MeantByAsync(
            call.Organization, mentions, call.Get<People>(), call.Get<PeopleIndex>(), call.Get<MemberImports>());
        var numbered = mentions.Select(one => one.Number).Distinct().SelectMany(index.WithShortNumber);
        return new(
            meant.UnionBy(numbered, person => person.Id).Select(person => person with { Number = person.ShownNumber }),
            call.Organization.Country,
            confirmed);
    }

    /// <summary>One sending of a list. Its rows change as their outcomes become known.</summary>
    protected sealed record Run(
        Call Call, List<SecurityImportRow> Rows, IReadOnlyDictionary<ActorId, PersonEntry> People)
    {
        /// <summary>How many guarantees or items each loan had when it was compared.</summary>
        public ConcurrentDictionary<LoanKey, int> Known { get; } = [];

        public IEnumerable<(int At, SecurityImportRow Row)> New =>
            Rows.Index().Where(one => one.Item.Outcome == LoanOutcomeOfImport.New);

        /// <summary>What has begun is finished, also when the sender has gone.</summary>
        public static Task EachAsync<T>(IEnumerable<T> all, Func<T, Task> work) => Parallel.ForEachAsync(
            all.ToList(), new ParallelOptions { MaxDegreeOfParallelism = AtOnceMax }, (one, _) => new(work(one)));

        public Task EachLoanAsync(Func<LoanView, List<(int At, SecurityImportRow Row)>, Task> work) =>
            EachAsync(New.GroupBy(one => one.Row.LoanKey!.Value), async same =>
                await work((await Call.Node.Lending.Find(Call.Tenant, same.Key))!, [.. same]));

        /// <summary>A loan's refusal leaves only its own rows out.</summary>
        public async Task SendAsync(ILoanCommand command, List<(int At, SecurityImportRow Row)> rows)
        {
            var reply = await Call.Node.Lending.Send(command);
            if (reply is Replies.Refused { Refusal: { Retryable: false } refusal })
                rows.ForEach(one => Rows[one.At] = one.Row.Refused(refusal));
            else
                Call.Books.Promise(command.EntityId, ((Replies.Done)reply.OrThrow()).Version);
        }

        // Each waits for the journal, which stores what waits in one stroke.
        private const int AtOnceMax = 16;
    }
}
