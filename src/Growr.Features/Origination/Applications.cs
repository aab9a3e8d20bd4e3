using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Credentials;
using Growr.Features.Documents;
using Growr.Features.Guarantees;
using Growr.Features.Loans;
using Growr.Features.Payments;

namespace Growr.Features.Origination;

/// <summary>
/// Reads the facts of an application, lets <see cref="OrganizationChecks"/> decide, and sends it to its loan. The
/// applications of one person go one after the other, so that two at once do not both find nothing.
/// </summary>
internal sealed class Applications(
    GrowrNode node, Identities holders, Subjects subjects, ApplicantLocks applicants, LoanLookup lookup,
    AccountsStore store, FreeCapital capital, IdentityNotes notes, Guarantors guarantors)
{
    /// <param name="call">Of whom applies.</param>
    /// <param name="borrower">For whom.</param>
    /// <param name="key">Of the loan to be.</param>
    /// <param name="project">From which.</param>
    /// <param name="application">With what verification said.</param>
    /// <param name="shown">What was shown here for it.</param>
    public async Task<CommandReply> SendAsync(Call call, Applicant borrower, LoanKey key, ProjectView project,
        LoanApplication application, ShownCredentials shown)
    {
        var tenant = call.OwnTenant;
        var id = call.IdOf(key);
        var senior = (await node.Funding.Find(tenant, project.Key))?.Senior;
        application = application with
        {
            Language = await LanguageAsync(call, borrower.Id),
            Branch = await call.BranchOfAsync(borrower.Id),
            HasSeniorTerms = senior is not null,
            DecideUntil = project.Offer.DecisionDays is { } days ? application.On.AddDays(days) : null,
            TermsVersion = project.TermsVersion,
            Security = project.Offer.AskedSecurity(),
            Clauses = new(NamesAuditor: senior is not null, HasSheets: call.Organization.AgentCashMax is not null)
            {
                RetentionYears = call.Organization.FileRules is { RetentionYears: > 0 and var years } ? years : null,
                ExplainsPrepayment = LoanInWords.NeedsPrepaymentClause(project.Offer.LoanTerms),
            },
        };
        await borrower.NoteProjectAsync();
        // Hashes of who she is, as credentials say that the node keeps for her or that she shows.
        var proven = await notes.HashesAsync(tenant, project.Key, shown, await borrower.CredentialsAsync());
        var known = await holders.OfAsync(borrower.Id);
        var marks = new IdentityMarks([.. known.Union(proven)]);
        var asked = new LoanContract(project.Offer.LoanTerms, application.Amount, application.Duration);
        CommandReply answer;
        using (await applicants.AcquireAsync([borrower.Id.Value, .. marks.Hashes]))
        {
            application = application with { NeedsVotes = await NeedsVotesAsync(call, borrower, application) };
            var isAuto = project.Offer.ApprovesAutomatically() && !application.NeedsVotes;
            using var approval = isAuto ? await capital.BeginAsync(tenant, project.Key, asked.Outlay) : null;
            var facts = await ReadFactsAsync(call, borrower, marks, project.Offer, application, shown.Criteria);
            facts = facts with { FreeIfShort = approval?.FreeIfShort, Senior = senior };
            var failures = OrganizationChecks.FailuresOf(application, project.Offer, facts).ToList();
            // Before the loan, so that no crash leaves one that the next application would not find.
            var mayBegin = failures.TrueForAll(failure => failure.Code == Codes.StatusUnavailable);
            await store.WriteAsync([subjects.Noting(tenant, borrower.Subject, borrower.Id, mayBegin ? key : null),
                .. Identities.Noting(borrower.Id, proven.Except(known))]);
            var verification = application.Verification.With([.. failures]);
            answer = await ApplyAsync(call, id, application with { Verification = verification });
        }
        // Whoever lists next sees that it was declined.
        if (answer is Replies.Refused && await node.Lending.FindApplication(id) is { Declined: not null } declined)
            node.BooksOf(tenant).Promise(id, declined.Version);
        if (shown.Criteria.DebtsElsewhere && answer is not Replies.Refused { Refusal.Retryable: true })
            await call.Get<IPartnerDebts>().DecidedAsync(borrower.Record, application.Verification.ResultId!);
        // If the pledges have no room, the loan says what it lacks.
        if (application.Security is not null && answer is not Replies.Refused
            && await node.Lending.Find(tenant, key) is { Status: LoanStatus.Draft } draft
            && await call.Get<IPledges>().ApplyToAsync(call, draft))
            await call.Get<IPledges>().TakeAsync(call, draft, new($"pledges:{application.LoanRef}"));
        return answer;
    }

    /// <summary>The other accounts with one of these marks that have a loan or an open application.</summary>
    public async IAsyncEnumerable<ActorId> BorrowingAsync(TenantId tenant, ActorId person, IReadOnlyList<string> marks)
    {
        foreach (var other in await holders.OthersAsync(person, marks))
        {
            using var names = await NamesAsync(tenant, other);
            if (names is not null && ((await LoansAsync(tenant, other, names)).AreAny
                || await guarantors.DebtAsync(tenant, other) is not null))
                yield return other;
        }
    }

    public async Task<OtherAccount> BorrowingElsewhereAsync(TenantId tenant, ActorId person, IdentityMarks marks) =>
        await BorrowingAsync(tenant, person, marks.OfSamePerson).AnyAsync() ? OtherAccount.SamePerson
        : await BorrowingAsync(tenant, person, marks.OfNamesakes).AnyAsync() ? OtherAccount.Namesake
        : OtherAccount.None;

    /// <summary>Call it before a code or a request is used up.</summary>
    /// <exception cref="RefusedError">VALIDATION, NOT_FOUND.</exception>
    public static async Task RequirePurposeAsync(Call call, int? purpose, LoanKey key, string field)
    {
        if (purpose is { } number && call.Organization.PurposeList().ChoiceFault(number, field) is { } fault
            && await call.FindApplicationAsync(key) is null)
            throw new RefusedError(fault);
    }

    /// <summary>Whether what was shown is signed by who it says, and not only whether it is enough.</summary>
    public static bool AreProven(VerificationResult result) =>
        result.Failures.All(failure => failure.Check is Checks.Complete or >= Checks.Trust);

    /// <summary>The borrower's language, if the organization has agreements in it; null for English.</summary>
    private static async Task<string?> LanguageAsync(Call call, ActorId borrower) =>
        call.Organization.AgreementLanguages is { } offered
        && AgreementLanguage.Catalog.In((await call.Get<UserAccounts>().FindAsync(borrower))?.Locale).Code
            is not "en" and var own && offered.Contains(own) ? own : null;

    private async Task<bool> NeedsVotesAsync(Call call, Applicant borrower, LoanApplication application) =>
        call.Organization.Committee is { } committee
        && Hearing.DebtsIn(await lookup.LoansOfAsync(call.Tenant, borrower.Id), application.Settles) is var debts
        && committee.VotesFor(debts, application.Amount, application.Amount) > 0;

    private async Task<ApplicationFacts> ReadFactsAsync(Call call, Applicant borrower, IdentityMarks marks,
        ProjectOffer offer, LoanApplication application, EligibilityCriteria criteria)
    {
        // The names are read again under the lock, when earlier applications are noted. An erasure waits for this lock
        // or has ended; then the name here leads nowhere, even if the borrower has begun another record.
        using var names = await borrower.NamesNowAsync();
        if (names?.AreThose(borrower.Names) != true) throw Borrowers.Erased;
        var loans = await LoansAsync(call.Tenant, borrower.Id, names);
        var needsSignatures = loans.Running > 0 && criteria.Affordability is not null;
        var unrepaid = needsSignatures ? await lookup.UnrepaidAsync(call.Tenant, names) : [];
        return new(PlannedLoan.Nearest(offer, application.Amount, application.Duration), loans)
        {
            LastSignedAt = unrepaid.Where(loan => loan.OutstandingAmount.IsPositive)
                .Max(loan => (loan.PlanSignature ?? loan.Signature)?.At),
            OtherAccount = await OtherAccountAsync(call, borrower, marks, application, criteria),
            GuaranteeDebt = await guarantors.DebtAsync(call.Tenant, borrower.Id),
            YearlyRateMax = call.Organization.YearlyRateMax,
        };
    }

    private async Task<OtherAccount> OtherAccountAsync(
        Call call, Applicant borrower, IdentityMarks marks, LoanApplication application, EligibilityCriteria criteria)
    {
        if (await BorrowingElsewhereAsync(call.Tenant, borrower.Id, marks) is not OtherAccount.None and var other)
            return other;
        if (marks.AreIdentifying || KycIdentity.AskedIn(criteria).ToList() is not [_, ..] asked)
            return OtherAccount.None;
        // The criteria may also accept other credentials in its place.
        var checks = (await call.FindRequestAsync(application.Verification.ResultId!))!.Result!.Checks;
        return checks.Any(check => asked.Contains(check.CredentialId!)) ? OtherAccount.Unknown : OtherAccount.None;
    }

    private async Task<CommandReply> ApplyAsync(Call call, EntityId id, LoanApplication application)
    {
        var apply = new LoanCommands.Apply(id, call.Command, call.ActorAs(application.SubjectDid), application);
        var reply = await node.Lending.Send(apply);
        // A repeat finds other things by now. It says what was said first, so that it gets the first answer.
        return reply is Replies.Refused { Refusal.Code: Codes.Conflict }
            && await node.Lending.FindApplication(id) is { Application.Verification: var first }
            && first.ResultHash == application.Verification.ResultHash
            ? await node.Lending.Send(apply with { Application = application with { Verification = first } })
            : reply;
    }

    private Task<PersonNames?> NamesAsync(TenantId tenant, ActorId person) =>
        node.Wallets.NamesAsync(WalletGateway.IdOf(tenant, person));

    /// <summary>What a person has in all projects, applications that are still decided on included.</summary>
    private async Task<BorrowerLoans> LoansAsync(TenantId tenant, ActorId person, PersonNames names)
    {
        // After a timeout or a crash, an application can still be on its way to its project.
        var last = await subjects.LastApplicationsAsync(tenant, person);
        var keys = lookup.Unrepaid(tenant, last.Union(await lookup.LoanKeysAsync(tenant, names)));
        var found = await Task.WhenAll(keys.Select(key => StandingAsync(tenant, key)));
        return NextLoan.Count(found.OfType<LoanStatus>());
    }

    /// <summary>As what a loan counts; null for none.</summary>
    private async Task<LoanStatus?> StandingAsync(TenantId tenant, LoanKey key)
    {
        if (await node.Lending.FindApplication(LendingGateway.IdOf(tenant, key)) is not { Declined: null } found)
            return null;
        if (found.Status != LoanStatus.WrittenOff) return found.Status ?? LoanStatus.Draft;
        return NextLoan.StandingOf((await node.Lending.Find(tenant, key, await node.Dates.OfAsync(tenant)))!);
    }
}
