using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Actors.Statements;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Credentials;
using Growr.Features.Loans;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>An organization brings its running loans from a list.</summary>
internal sealed class LoanImport(
    GrowrNode node, BorrowerTexts borrowerTexts, UserAccounts users, Subjects subjects, AccountKeys keys,
    People people, PeopleIndex index, MemberImports members, ApplicantLocks applicants, LoanLookup lookup,
    Gate gate, ListedGuarantors guarantors, Identities identities, IdentityNotes notes, AccountsStore store)
{
    public static readonly FileUse Use = new("importLoans", Access.To(Act.MoveLoans)) { IsChange = true };

    /// <exception cref="RefusedError">NOT_FOUND: no such project; ILLEGAL_STATE: it takes no loans; VALIDATION: the
    /// list cannot be read, or not before the caller says more.</exception>
    public async Task<ImportAnswer> RunAsync(Caller caller, SentFile file, ImportForm form)
    {
        var tenant = caller.Tenant;
        if (!node.Has(tenant))
            throw RefusedError.NotFound("No such organization.");
        var (project, today) = (await ProjectAsync(tenant, form), await node.TodayAsync(tenant));
        var (offer, on) = (project.Offer, form.On ?? today);
        if (on > today)
            throw RefusedError.Invalid("on", ValueDate.ToCome(on, today).Message);
        // By default it would be another day when the dry run was yesterday.
        if (!form.IsDryRun && form.On is null)
            throw RefusedError.Invalid(
                "on",
                "The day of the balances is missing. Send the day that the dry run shows in opening, such as "
                    + $"on={ValueDate.Text(today)}."
            );
        var lender = node.Organizations.First(one => one.Id == tenant);
        var list = await file.ReadListAsync(LoanList.Form, form.Hints(offer.Amount.Currency, today, lender.TimeZone));
        if (form.IsAskedAbout(list))
            return ImportAnswer.Asking(list);
        await node.ListsAsync(tenant);
        var linked = await index.LinkedAsync(tenant);
        var run = new Run(
            caller,
            project.Key,
            new LoanList(offer.LoanTerms, offer.Amount.Currency, on),
            await BorrowerSearch.OfAsync(lender, list.Rows, people, index, members, form.Confirmed),
            new IndexedLoans(linked, lookup),
            DueDates.Of(null, null, lender.WorkingDays?.KeptFrom(on)),
            node.Verifiers.SignerOf(tenant).Did(),
            today
        );
        var rows = new List<ReadRow>();
        foreach (var row in list.Rows)
        {
            file.Stop.ThrowIfCancellationRequested();
            rows.Add(Read(run, row));
        }
        (await ImportedLoans.OfAsync(linked, people, rows)).Compare(rows);
        await KnownLoans.CompareAsync(node, tenant, rows, file.Stop);
        var guaranteed = await guarantors.ReadAsync(tenant, rows);
        if (form.IsDryRun || form.IsAllOrNothing)
            await EachBorrowerAsync(rows, (borrower, loans) => CanTakeAsync(tenant, borrower, loans), file.Stop);
        var isDone =
            !form.IsDryRun
            && (!form.IsAllOrNothing || rows.TrueForAll(row => row.Shown.Outcome != LoanOutcomeOfImport.Refused));
        var needsApproval = isDone && lender.ApprovalPolicy == ApprovalPolicy.Strict
            && rows.Exists(row => row.Shown.Outcome == LoanOutcomeOfImport.New);
        if (needsApproval)
            await new LoanListProposal(() => TakeAllAsync(run, rows))
                .SubmitAsync(gate.Admit(caller, Use.Access), project.Key, on, rows);
        else if (isDone)
            await TakeAllAsync(run, rows);
        if (isDone)
            await guarantors.ProposeAsync(caller, guaranteed);
        return new ImportAnswer(
            isDone,
            list.Headings,
            ImportAnswer.Count(rows.ConvertAll(row => row.Shown.Outcome)),
            rows.Select(row => row.Shown)
        )
        {
            Sent = list.Columns,
            Notes = list.Notes,
        };
    }

    private async Task<ProjectView> ProjectAsync(TenantId tenant, ImportForm form)
    {
        if (form.ProjectKey is not { } key)
            throw RefusedError.Invalid(
                "projectKey",
                "Send the key of the project whose loans these are, as projects " + "gives it."
            );
        var project = await node.Projects.Find(tenant, key) ?? throw RefusedError.NotFound("No such project.");
        return
            project.Status is ProjectStatus.Activated or ProjectStatus.Deactivated
            && await node.Funding.Find(tenant, key) is not null
            ? project
            : throw new RefusedError(
                new Refusal(
                    Codes.IllegalState,
                    "Loans can be imported into a project that was " + "activated and is not closed. Activate it first."
                )
                {
                    Field = "projectKey",
                }
            );
    }

    /// <summary>The row as the loan that it becomes, by the same rules that decide when it is taken.</summary>
    private ReadRow Read(Run run, ListRow row)
    {
        if (row.IsNote)
            return EndOfSection("This line has a single value, so it was taken for a note.");
        var hasDays = row["paidOutOn"].Any(char.IsDigit) || row["nextDueOn"].Any(char.IsDigit);
        var isNamed = row.HasAny("member", "phone", "name");
        if (!isNamed && (row.IsSum || !hasDays))
            return EndOfSection("This line names nobody, so it was taken for a sum.");
        if (row.IsSum && !hasDays)
            return EndOfSection("This line was taken for a sum.");
        run.Sums.ForEach(sum => sum.Add(row));
        if (run.Loans.NotRunning(row) is { } status)
            return Ended(LoanOutcomeOfImport.Ignored, status);
        var (borrower, nobody) = run.Borrowers.Find(row);
        if (borrower is null)
            return Ended(LoanOutcomeOfImport.Refused, nobody!);
        var (loan, fault) = run.Loans.Read(row);
        if (loan is null)
            return Ended(LoanOutcomeOfImport.Refused, fault!);
        if (IsKnownByBareNumber(run, row))
            loan = loan with { Number = row.BareNumber("number") };
        var key = KeyOf(run, borrower.Id, loan);
        if (!run.Seen.TryAdd(key, row.Line))
            return Ended(
                LoanOutcomeOfImport.Refused,
                new ImportFault(
                    Codes.Duplicate,
                    "number",
                    row["number"],
                    $"Line {run.Seen[key]} is the same loan. Give each loan a number of its own."
                )
            );
        if (WithEarnedInterest(run, key, loan) is not { } earned)
            return Ended(LoanOutcomeOfImport.Refused, Cell.Of(row, "interest").Fault(
                $"By this project's terms, {loan.Opening.Interest} is neither the interest earned so far nor all "
                + $"interest until the last instalment. Check the interest method and rate of the loan."));
        loan = earned;
        var import = ImportOf(run, key, loan, NobodysDid);
        if (Preview(import) is not { } imported)
            return Ended(LoanOutcomeOfImport.Refused, FaultOf(row, import));
        var view = LoanViews.On(imported, run.Today);
        var payoff = (PayoffView)imported.Answer(new LoanQueries.GetPayoff(import.EntityId, loan.Opening.On));
        var shown = Shown(row, view, loan, BorrowerName.Of(borrower), run.Today);
        return new ReadRow(import, new ImportedLoan(key, borrower, run.Project, loan.Amount, loan.PaidOutOn))
        {
            Shown = shown with { Payoff = payoff.Payoff, InstalmentNote = ListedInstalment.NoteOn(loan, view) },
        };

        ReadRow EndOfSection(string why) =>
            run.Sums.ConvertAll(sum => sum.EndWith(row)).Find(fault => fault is not null) is { } mismatch
                ? Ended(LoanOutcomeOfImport.Refused, mismatch)
                : Ended(LoanOutcomeOfImport.Ignored, ImportFault.Invalid("row", row.Text, why));

        ReadRow Ended(LoanOutcomeOfImport outcome, ImportFault reason) =>
            new(null, null) { Shown = new LoanImportRow(row.Line, row.Sheet, outcome) { Reason = reason } };
    }

    /// <summary>Whether a cell shows L-0001, which no loan has, and stores 1, which one has.</summary>
    private static bool IsKnownByBareNumber(Run run, ListRow row) =>
        row.BareNumber("number") is { Length: > 0 } bare
        && run.Here.Numbered([bare]) is not []
        && run.Here.Numbered([row["number"]]) is [];

    /// <summary>The loan as it would be stored; null if it cannot be imported.</summary>
    private Loan? Preview(LoanCommands.Import import)
    {
        var empty = Loan.Empty(import.EntityId);
        return empty.Decide(import, Meta(import)) is Decision<ILoanEvent>.Accepted { Events: var events }
            ? events.Aggregate(empty, (loan, happened) => loan.Apply(happened))
            : null;
    }

    /// <summary>Takes future interest out of what a report calls outstanding; null if that fits no schedule.</summary>
    private ListedLoan? WithEarnedInterest(Run run, LoanKey key, ListedLoan loan)
    {
        if (loan.Earned is not { } earned)
            return loan;
        // Under a stated instalment the interest to come depends on what is owed now, so the first result is tried too.
        return OwedBeside(earned.Likely) is { } first && OwedBeside(first) is { } owed ? With(owed) : null;

        Money? OwedBeside(Money tried)
        {
            var trial = ImportOf(run, key, With(tried), NobodysDid);
            trial = trial with { Opening = trial.Opening with { MovesPeriods = false, SkipsDaysOff = false } };
            // The report knows neither caps nor days off. If these lowered what is to come, it could pass as owed.
            return Importing.Decide(Loan.Empty(trial.EntityId), trial, Meta(trial), isCapped: false)
                is Decision<ILoanEvent>.Accepted { Events: [LoanEvents.LoanImported imported, ..] }
                ? earned.In(loan.Opening.Interest, imported.Outstanding - trial.Opening.Total)
                : loan.Opening.Interest;
        }

        ListedLoan With(Money interest) => loan with { Opening = loan.Opening with { Interest = interest } };
    }

    private static LoanImportRow Shown(
        ListRow row,
        LoanView view,
        ListedLoan loan,
        BorrowerName borrower,
        DateOnly today
    )
    {
        var unpaid = view.Schedule.Where(line => line.SettledOn is null).ToList();
        var next = unpaid.Find(line => line.Due >= today);
        return new LoanImportRow(row.Line, row.Sheet, LoanOutcomeOfImport.New)
        {
            LoanKey = view.Key,
            Reference = loan.Number,
            Borrower = borrower,
            Amount = loan.Amount,
            PaidOutOn = loan.PaidOutOn,
            Duration = loan.Duration,
            InterestRate = loan.Terms.InterestRate,
            InterestPaid = loan.InterestPaid,
            PenaltiesPaid = loan.PenaltiesPaid,
            Opening = loan.Opening,
            Outstanding = view.OutstandingAmount,
            DaysPastDue = view.DaysPastDue,
            NextDueOn = next?.Due,
            NextInstalment = next is null ? null : next.Principal + next.Interest + next.Fee + next.Penalty,
            InstalmentsLeft = unpaid.Count,
            EndsOn = view.EndDate,
            Warning = ListedInterest.WarningOf(loan),
            Listed = row,
        };
    }

    /// <summary>People side by side, the loans of one after the other: they share a credit record.</summary>
    private static Task EachBorrowerAsync(
        List<ReadRow> rows, Func<PersonEntry, List<ReadRow>, Task> work, CancellationToken stop) =>
        Parallel.ForEachAsync(
            rows.Where(row => row.Shown.Outcome == LoanOutcomeOfImport.New).GroupBy(row => row.Loan!.Borrower!.Id),
            new ParallelOptions { MaxDegreeOfParallelism = AtOnceMax, CancellationToken = stop },
            async (loans, _) => await work(loans.First().Loan!.Borrower!, [.. loans])
        );

    /// <summary>Whether a member can have another loan; if not, only this member's rows are refused.</summary>
    private async Task<bool> CanTakeAsync(TenantId tenant, PersonEntry borrower, List<ReadRow> loans)
    {
        var why =
            await users.FindAsync(borrower.Id)
                is not { IsRestricted: false, Status: not (UserStatus.Erased or UserStatus.Left) }
                ? $"{borrower.Name} has left or asked to be erased. Invite them again, or take the request back with "
                    + "withdrawErasure."
            : await node.Wallets.Find(WalletGateway.IdOf(tenant, borrower.Id)) is { IsErased: true }
                ? $"{borrower.Name} has erased the credit record, so nobody could be named as the borrower. Ask "
                    + "them to begin another one with createWallet, and send the list again."
            : null;
        foreach (var row in why is null ? [] : loans)
            row.Refuse(new ImportFault(Codes.IllegalState, "member", borrower.Name, why!));
        return why is null;
    }

    private Task TakeAllAsync(Run run, List<ReadRow> rows) => EachBorrowerAsync(
        rows,
        // Whoever is erased in the meantime waits for this turn, or has ended before.
        (borrower, loans) => applicants.RunAsync([borrower.Id.Value], () => TakeAsync(run, borrower, loans)),
        // What has begun to be stored is finished, also when its sender has gone.
        CancellationToken.None);

    private async Task<bool> TakeAsync(Run run, PersonEntry borrower, List<ReadRow> loans)
    {
        var (tenant, by) = (run.Caller.Tenant, run.Caller.User);
        if (!await CanTakeAsync(tenant, borrower, loans))
            return false;
        var id = WalletGateway.IdOf(tenant, borrower.Id);
        var record = await node.Wallets.EnsureAsync(id, new CommandId($"begin:{borrower.Id}"), by);
        using var names = await node.Wallets.NamesAsync(id, record) ?? throw Borrowers.Erased;
        using var applicant = new Applicant(node, by, (id, record), names, run.Project);
        await applicant.NoteProjectAsync();
        var known = new IdentityMarks(await identities.OfAsync(borrower.Id));
        var hashes = known.HaveName ? [] : await notes.OfRecordAsync(id, record, borrower.Name);
        await store.WriteAsync(
            [subjects.Noting(tenant, applicant.Subject, borrower.Id), .. Identities.Noting(borrower.Id, hashes)]);
        foreach (var row in loans)
        {
            var number = row.Import!.Application.Reference is { } typed
                ? borrowerTexts.Seal(tenant, row.Loan!.Key, borrower.Id, names, typed)
                : null;
            var import = row.Import with
            {
                Application = row.Import.Application with
                {
                    SubjectDid = applicant.Subject,
                    Reference = number,
                    Branch = borrower.Branch,
                },
            };
            var done = (Replies.Done)(await node.Lending.Send(import)).OrThrow();
            node.BooksOf(tenant).Promise(import.EntityId, done.Version);
        }
        return true;
    }

    private LoanCommands.Import ImportOf(Run run, LoanKey key, ListedLoan loan, string subject)
    {
        var reference = keys.Of(run.Caller.Tenant).MadeBy(
            "imported loan ref",
            new ActorId(run.Caller.Tenant.Value),
            new CommandId(key.Value)
        );
        // Nobody checked the borrower here: the organization answers for its own loans.
        var nobody = new VerificationOutcome(true, [], 0, run.Did, "", DateTimeOffset.UnixEpoch);
        var application = new LoanApplication(
            reference,
            run.Project,
            loan.Amount,
            loan.Duration,
            subject,
            nobody,
            new PayoutTo(PaymentRail.Cash),
            loan.PaidOutOn
        )
        {
            DueDates = run.DueDates,
            Reference = loan.Number,
        };
        // A daily loan whose periods move ends later, which would contradict a stated maturity date.
        var keepsEnd = loan is { HasEnd: true, Terms: { PeriodUnit: PeriodUnit.Day, PeriodEvery: < 7 } };
        var hasDaysOff = run.DueDates?.For(loan.Terms).MovesPeriods == true;
        return new LoanCommands.Import(
            LendingGateway.IdOf(run.Caller.Tenant, key),
            new CommandId($"import:{key}"),
            run.Caller.User,
            application,
            loan.Terms,
            loan.PaidOutOn,
            loan.Opening with { MovesPeriods = hasDaysOff && !keepsEnd, SkipsDaysOff = hasDaysOff && keepsEnd }
        )
        {
            InterestPaid = loan.InterestPaid,
            PenaltiesPaid = loan.PenaltiesPaid,
        };
    }

    /// <summary>The same whenever the list is sent: by the number of the loan, or else by what stays of it.</summary>
    private LoanKey KeyOf(Run run, ActorId borrower, ListedLoan loan) => lookup.ImportedKeyFrom(
        run.Caller.Tenant,
        ImportedKeys.NameOf(loan.Number) ?? ImportedKeys.NameOf(borrower, loan.PaidOutOn, loan.Amount),
        ImportedKeys.FiguresOf(run.Project, loan.PaidOutOn, loan.Amount, loan.Opening));

    private EventMeta Meta(LoanCommands.Import import) =>
        new(import.EntityId.Tenant, import.CommandId, "", import.By, node.Now);

    private ImportFault FaultOf(ListRow row, LoanCommands.Import import)
    {
        var refusal = ((Decision<ILoanEvent>.Refused)Loan.Empty(import.EntityId).Decide(import, Meta(import))).Refusal;
        var field = refusal.ToReasons().FirstOrDefault()?.Name ?? "row";
        return new ImportFault(refusal.Code, field, row[field], refusal.Message);
    }

    private const string NobodysDid = "did:key:zNobody";

    // Each waits for the journal, which stores what waits in one stroke.
    private const int AtOnceMax = 16;

    private sealed record Run(
        Caller Caller,
        ProjectKey Project,
        LoanList Loans,
        BorrowerSearch Borrowers,
        IndexedLoans Here,
        DueDates? DueDates,
        string Did,
        DateOnly Today
    )
    {
        public Dictionary<LoanKey, int> Seen { get; } = [];

        public List<ColumnSum> Sums { get; } =
        [
            .. LoanList.Form.Columns.Where(column => column is { Value: ListValue.Amount, Name: not "instalment" })
                .Select(column => new ColumnSum(column.Name!)),
        ];
    }
}
