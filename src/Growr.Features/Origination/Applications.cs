using System.Collections.Immutable;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Actors.Projects;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Credentials;
using Growr.Features.Documents;
using Growr.Features.Loans;

namespace Growr.Features.Origination;

/// <summary>
/// Sends applications to where they are decided, each with the checks that need more than credentials and one project:
/// whether the money is there (13), what the borrower has in all projects of the organization (14), and whether she
/// borrows under another account (16). Those of one person go one after the other, so that two at once do not both find
/// nothing.
/// </summary>
internal sealed class Applications(
    GrowrNode node, Identities holders, Subjects subjects, ApplicantLocks applicants, LoanLookup lookup,
    AccountsStore store, FreeCapital capital, IdentityNotes notes)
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
        var (tenant, id) = (call.OwnTenant, call.IdOf(key));
        if (application.IsTopUp)
            node.Release.Require(Releases.Fifth);
        var senior = (await node.Funding.Find(tenant, project.Key))?.Senior;
        application = application with
        {
            Language = await LanguageAsync(call, borrower.Id),
            HasSeniorTerms = senior is not null,
            Clauses = node.Release.TryRequire(Releases.Fourth)
                ? new(NamesAuditor: senior is not null, HasSheets: call.Organization.AgentCashMax is not null)
                {
                    ExplainsPrepayment = LoanInWords.NeedsPrepaymentClause(project.Offer.LoanTerms)
                        && node.Release.TryRequire(Releases.Fifth),
                }
                : null,
        };
        await borrower.NoteProjectAsync();
        // Hashes of who she is, as credentials say that the node keeps for her or that she shows.
        var proven = await notes.HashesAsync(tenant, project.Key, shown, await borrower.CredentialsAsync());
        var known = await holders.OfAsync(borrower.Id);
        var identities = known.Union(proven).ToList();
        var answer = await applicants.RunAsync([borrower.Id.Value, .. new IdentityMarks(identities).Hashes], () =>
            project.Offer.ApprovalMode == ApprovalMode.Auto
                ? capital.ApproveAsync(tenant, project.Key,
                    new LoanContract(project.Offer.LoanTerms, application.Amount, application.Duration).Payout,
                    DecideAsync)
                : DecideAsync(null));
        // Whoever lists next sees that it was declined.
        if (answer is Replies.Refused && await node.Lending.FindApplication(id) is { Declined: not null } declined)
            node.BooksOf(tenant).Promise(id, declined.Version);
        if (shown.Criteria.DebtsElsewhere && answer is not Replies.Refused { Refusal.Retryable: true })
            await call.Get<IPartnerDebts>().DecidedAsync(borrower.Record, application.Verification.ResultId!);
        return answer;

        async Task<CommandReply> DecideAsync(Money? tooLittle)
        {
            var failures = await FailuresAsync(tenant, borrower, project, tooLittle,
                shown.Criteria.Affordability is null ? null : application.Verification, application.IsTopUp);
            if (await DuplicateAsync(call, borrower, new(identities), application, shown) is { } duplicate)
                failures.Add(duplicate);
            if (RateCap.FailureOf(call.Organization, project.Offer, application) is { } tooDear) failures.Add(tooDear);
            if (SeniorChecks.FailureOf(senior, project.Offer, application, isFree: tooLittle is null) is { } kept)
                failures.Add(kept);
            // Before the loan, so that no crash leaves one that the next application would not find.
            var mayBegin = failures.TrueForAll(failure => failure.Code == Codes.StatusUnavailable);
            await store.WriteAsync([subjects.Noting(tenant, borrower.Subject, borrower.Id, mayBegin ? key : null),
                .. Identities.Noting(borrower.Id, notes.Storable(proven).Except(known))]);
            var reply = await ApplyAsync(With(application.Verification, [.. failures]));
            // A repeat finds other things by now. It says what was said first, so that it gets the first answer.
            return reply is Replies.Refused { Refusal.Code: Codes.Conflict }
                && await node.Lending.FindApplication(id) is { Application.Verification: var first }
                && first.ResultHash == application.Verification.ResultHash
                ? await ApplyAsync(first)
                : reply;
        }

        Task<CommandReply> ApplyAsync(VerificationOutcome verification) => node.Lending.Send(new LoanCommands.Apply(
            id, call.Command, call.ActorAs(application.SubjectDid), application with { Verification = verification }));
    }

    /// <summary>The other accounts with one of these marks that have a loan or an open application.</summary>
    public async IAsyncEnumerable<ActorId> BorrowingAsync(TenantId tenant, ActorId person, IReadOnlyList<string> marks)
    {
        foreach (var other in await holders.OthersAsync(person, marks))
        {
            using var names = await NamesAsync(tenant, other);
            if (names is not null && (await LoansAsync(tenant, other, names)).AreAny)
                yield return other;
        }
    }

    /// <summary>Whether what was shown is signed by who it says, and not only whether it is enough.</summary>
    public static bool AreProven(VerificationResult result) =>
        result.Failures.All(failure => failure.Check is Checks.Complete or >= Checks.Trust);

    /// <summary>The borrower's language, if the organization has agreements in it; null for English.</summary>
    private static async Task<string?> LanguageAsync(Call call, ActorId borrower) =>
        call.Organization.AgreementLanguages is { } offered
        && AgreementLanguage.Catalog.In((await call.Get<UserAccounts>().FindAsync(borrower))?.Locale).Code
            is not "en" and var own && offered.Contains(own) ? own : null;

    private static VerificationOutcome With(VerificationOutcome outcome, ImmutableArray<FailedCheck> failures) =>
        failures.IsEmpty ? outcome : outcome with { IsEligible = false, Failures = [.. outcome.Failures, .. failures] };

    private async Task<List<FailedCheck>> FailuresAsync(TenantId tenant, Applicant borrower, ProjectView project,
        Money? tooLittle, VerificationOutcome? ofIncome, bool isTopUp)
    {
        var failures = new List<FailedCheck>();
        if (tooLittle is { } free)
            failures.Add(new FailedCheck(Checks.Funds, Codes.InsufficientFunds, $"Only {free} is free."));
        // Read anew in her turn: applications that came first are noted now. Whoever erases her waits for this turn, or
        // has ended before; then her name here leads nowhere, whether or not she has begun another record.
        using var names = await borrower.NamesNowAsync();
        if (names?.AreThose(borrower.Names) != true) throw Borrowers.Erased;
        var own = await LoansAsync(tenant, borrower.Id, names);
        failures.AddRange(own.Faults(project.Offer.OpenLoansPerBorrowerMax, isTopUp)
            .Select(fault => new FailedCheck(Checks.OtherLoans, Codes.NotEligible, fault)));
        if (own.Running > 0 && ofIncome is not null && await HasBorrowedSinceAsync(tenant, names, ofIncome))
            failures.Add(new FailedCheck(Checks.Result, Codes.NotEligible,
                "the borrower has signed another loan since the income was checked; apply again."));
        return failures;
    }

    /// <summary>Check 16. Only the same document declines, and any doubt goes to an admin.</summary>
    private async Task<FailedCheck?> DuplicateAsync(
        Call call, Applicant borrower, IdentityMarks marks, LoanApplication application, ShownCredentials shown)
    {
        if (await BorrowingAsync(call.Tenant, borrower.Id, marks.OfSamePerson).AnyAsync())
            return IdentityMarks.SamePerson;
        if (await BorrowingAsync(call.Tenant, borrower.Id, marks.OfNamesakes).AnyAsync())
            return IdentityMarks.Namesake;
        if (marks.AreIdentifying || KycIdentity.AskedIn(shown.Criteria).ToList() is not [_, ..] asked)
            return null;
        // The criteria may also accept other credentials in its place.
        var result = (await call.FindRequestAsync(application.Verification.ResultId!))!.Result!;
        return result.Checks.Any(check => asked.Contains(check.CredentialId!)) ? IdentityMarks.Unidentified : null;
    }

    /// <summary>
    /// A result is valid for a day, but counts only the loans of its moment. Check 14 stops an application while a
    /// later one is open, and this stops it once that one runs.
    /// </summary>
    private async Task<bool> HasBorrowedSinceAsync(TenantId tenant, PersonNames names, VerificationOutcome result) =>
        (await lookup.UnrepaidAsync(tenant, names)).Any(loan => loan.OutstandingAmount.IsPositive
            && (loan.PlanSignature ?? loan.Signature)?.At > result.ExpiresAt - IdentityLimits.ResultLifetime);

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
