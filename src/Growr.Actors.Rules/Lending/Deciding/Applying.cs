using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Lending.LoanCommands;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// From an application to a loan: the project is asked to hold the amount, in AUTO mode its funds to hold the payout. A
/// failed verification is completed by a dry run at the project, so that the borrower hears of every failure at once.
/// </summary>
/// <remarks>
/// The project's mode of approval is stored too, because an admin might change it between a crash and the retry.
/// </remarks>
internal static class Applying
{
    public static Decision<ILoanEvent> Receive(Loan loan, Apply apply, EventMeta meta)
    {
        var faults = Faults(loan.Key, apply.Application).ToArray();
        return faults.Length > 0
            ? Refusal.Invalid(faults)
            : Accept<ILoanEvent>(new ApplicationReceived(meta, loan.Key, apply.Application));
    }

    public static ProcessStep AskProject(Loan loan)
    {
        var application = loan.Application!;
        var reserve = new ProjectCommands.ReserveLoan(
            loan.ProjectId, StepId(loan), ActorId.System, loan.Key, application.Amount, application.Duration,
            application.SubjectDid, application.On, DryRun: IsDryRun(loan))
        {
            TermsVersion = application.TermsVersion,
        };
        return new("reserve the amount",
            reserve with { PaidTo = application.PayoutTo.Receiver, IsTopUp = application.IsTopUp });
    }

    /// <summary>Whether the project is asked for its faults only and holds nothing.</summary>
    public static bool IsDryRun(Loan loan) => !Failures(loan).All(MayBeDecided);

    /// <summary>Whether the project of a declined application may still come to hold its amount.</summary>
    public static bool WasAsked(Loan loan, ApplicationDeclined declined) => declined.WasAsked ?? Failures(loan).IsEmpty;

    public static ProcessStep AskFunds(Loan loan) => new("reserve the payout",
        new FundingCommands.ReserveForLoan(loan.FundsId, StepId(loan), ActorId.System, loan.Key,
            loan.Contract!.Outlay)
        {
            // LIMIT: all of a loan needs room if it was applied for before the terms were set.
            Plan = loan.Application!.HasSeniorTerms
                ? RepaymentSchedule.Of(loan.Contract, loan.ApprovedOn ?? loan.Application.On).Planned()
                : null,
        });

    /// <summary>The project holds the amount, or has refused to.</summary>
    public static Decision<ILoanEvent> SettleProject(Loan loan, CommandReply answer, EventMeta meta)
    {
        var held = answer as ProjectReplies.LoanReserved;
        if (Verdict(loan, held, (answer as Replies.Refused)?.Refusal) is { } refusal)
            return Accept<ILoanEvent>(
                new ApplicationDeclined(meta, loan.Key, loan.Began, refusal, held is not null && !IsDryRun(loan))
                {
                    WasAsked = !IsDryRun(loan),
                });
        var terms = held!.Terms.PricedAt(loan.Application!.Verification.PricedRate);
        var granted = Granted(loan, terms, held.CriteriaVersion, ModeOf(loan, held), meta);
        return granted.ApprovalMode == ApprovalMode.Auto
            ? Accept<ILoanEvent>(granted)
            : Accept<ILoanEvent>(granted, Applied(loan.Apply(granted), meta));
    }

    /// <summary>The funds hold the payout, or have refused to.</summary>
    public static Decision<ILoanEvent> SettleFunds(Loan loan, Refusal? refusal, EventMeta meta)
    {
        if (loan.Status is LoanStatus.Draft)
            return refusal is not null
                ? Accept<ILoanEvent>(new ApprovalFailed(meta, loan.Key, loan.Began, refusal))
                : Accept<ILoanEvent>(Approved(loan, loan.ApprovedOn!.Value, meta));
        if (refusal is not null)
            return Accept<ILoanEvent>(new ApplicationDeclined(
                meta, loan.Key, loan.Began, Decline(FailedIn(refusal, Checks.Funds)), IsHeld: true));
        ILoanEvent[] approved = [Applied(loan, meta), Approved(loan, loan.Application!.On, meta)];
        if (!loan.Contract!.AllowsPyramiding)
            return Accept(approved);
        // An earlier release stopped between the two steps. The newest agreement is true only under today's rules.
        var granted = Granted(loan, loan.Contract.Terms, loan.CriteriaVersion, ApprovalMode.Auto, meta);
        return Accept<ILoanEvent>([granted, .. approved]);
    }

    private static ReservationGranted Granted(
        Loan loan, LoanTerms terms, int criteriaVersion, ApprovalMode mode, EventMeta meta) =>
        new(meta, loan.Key, terms, criteriaVersion, mode) { HasPresentRules = true };

    private static LoanApproved Approved(Loan loan, DateOnly on, EventMeta meta) =>
        new(meta, loan.Key, on) { PlannedOn = loan.Application!.DecideUntil is null ? loan.Application.On : on };

    private static LoanApplied Applied(Loan loan, EventMeta meta)
    {
        var (application, contract) = (loan.Application!, loan.Contract!);
        return new(meta, loan.Key, application.ProjectKey, contract.Terms, application.Amount, application.Duration,
            loan.CriteriaVersion, application.On)
        {
            AgreementVersion = AgreementVersions.Newest,
        };
    }

    /// <summary>Checks 1 and 2 stop; of the others every failure is told, in the order of the list.</summary>
    private static Refusal? Verdict(Loan loan, ProjectReplies.LoanReserved? held, Refusal? refusal)
    {
        var failures = Failures(loan);
        if (refusal is { Code: Codes.ProjectClosedForLoans }) return Decline(FailedIn(refusal, Checks.ProjectOpen));
        var stops = failures.RemoveAll(failure => failure.Check != Checks.Request);
        if (!stops.IsEmpty) return Decline(stops);
        if (held is not null && held.CriteriaVersion != loan.Application!.Verification.CriteriaVersion)
            failures = failures.Add(new FailedCheck(Checks.Result, Codes.NotEligible,
                $"the criteria are now version {held.CriteriaVersion}; present the credentials again."));
        if (held is not null && ModeOf(loan, held) == ApprovalMode.Manual && failures.All(MayBeDecided)) return null;
        if (refusal is not null) failures = failures.InsertRange(0, FailedIn(refusal, Checks.Limits));
        // Unknown debts never decline, so they must not give a refusal its code.
        if (!failures.All(MayBeDecided))
            failures = failures.RemoveAll(IsUnknownDebt);
        // What one project finds of a borrower may have been found for all of them.
        return failures.IsEmpty
            ? null
            : Decline(failures.OrderBy(failure => failure.Check).DistinctBy(failure => (failure.Code, failure.Reason)));
    }

    /// <summary>
    /// Where a person decides, it is for him whether to lend although an issuer could not be asked if a credential
    /// still stands.
    /// </summary>
    private static bool MayBeDecided(FailedCheck failure) => failure.Code == Codes.StatusUnavailable;

    /// <summary>
    /// Unknown debts wait for an admin in any project, or one silent partner would decline all, and one borrower all
    /// namesakes.
    /// </summary>
    private static ApprovalMode ModeOf(Loan loan, ProjectReplies.LoanReserved held) =>
        loan.Application!.NeedsVotes || loan.Application.Security is not null
        || Failures(loan).Exists(IsUnknownDebt)
            ? ApprovalMode.Manual
            : held.ApprovalMode;

    private static bool IsUnknownDebt(FailedCheck failure) =>
        failure.Check is Checks.OtherLoans or Checks.Affordable or Checks.OtherAccounts && MayBeDecided(failure);

    /// <summary>What verification found, and what its result cannot be used for.</summary>
    private static ImmutableList<FailedCheck> Failures(Loan loan)
    {
        var (application, result) = (loan.Application!, loan.Application!.Verification);
        var failures = result.Failures.OrderBy(failure => failure.Check).ToImmutableList();
        if (!result.IsEligible && failures.IsEmpty)
            failures = failures.Add(new(Checks.Rule, Codes.NotEligible, "the criteria are not met."));
        if (loan.ReceivedAt >= result.ExpiresAt)
            failures = failures.Add(new(Checks.Result, Codes.VcExpired,
                "the verification is too old; present the credentials again."));
        if (result.PricedAmountMax is { } max && application.Amount.Currency == max.Currency
            && application.Amount > max)
            failures = failures.Add(new(Checks.Limits, Codes.LimitExceeded,
                $"the amount is above {max}, the largest loan at the borrower's price."));
        return failures;
    }

    private static IEnumerable<RefusalReason> Faults(LoanKey key, LoanApplication application)
    {
        if (key.Value.Length > Ids.KeyLengthMax)
            yield return new("loanKey",
                $"{key.Value.Length} characters are too many. Give at most {Ids.KeyLengthMax}.");
        if (!Calendar.IsBusinessDate(application.On)) yield return new("on", ValueDate.OutOfRange(application.On));
        if (application.DueDates is { IsPossible: false }) yield return new("dueDates", DueDates.Impossible);
        if (!application.Amount.IsPositive)
            yield return new("amount", $"{application.Amount} cannot be lent. Give an amount above zero.");
        if (application.Duration is < 1 or > LoanTerms.DurationMax)
            yield return new("duration",
                $"{application.Duration} is not possible. Give 1 to {LoanTerms.DurationMax} instalments.");
        if (!Ids.IsValid(application.LoanRef)) yield return new("loanRef", Ids.Form);
        if (!application.SubjectDid.StartsWith("did:", StringComparison.Ordinal)
            || application.SubjectDid.Length > DidLengthMax)
            yield return new("subjectDid",
                $"{TypedText.Quoted(application.SubjectDid)} is not a DID, such as did:key:z6Mk…, of at most "
                    + $"{DidLengthMax} characters.");
        if (!Agreeing.IsHash(application.Verification.ResultHash))
            yield return new("verification.resultHash", "This must be a SHA-256: 64 digits and letters from a to f.");
        if (application.PayoutTo.Target is { Length: > PayoutTo.TargetLengthMax })
            yield return new("payoutTo.target",
                $"{application.PayoutTo.Target.Length} characters are too many. Give at most "
                    + $"{PayoutTo.TargetLengthMax}.");
        if (application.Verification.Failures.Length > FailuresMax)
            yield return new("verification.failures",
                $"{application.Verification.Failures.Length} are too many. Give at most {FailuresMax}.");
    }

    private static Refusal Decline(IEnumerable<FailedCheck> failed) =>
        Refusal.Of("The application was declined.", [.. failed]);

    /// <summary>The checks that another entity names, or else its refusal as a failure of this check.</summary>
    private static ImmutableArray<FailedCheck> FailedIn(Refusal refusal, int check) =>
        refusal.FailedChecks ?? [new(check, refusal.Code, refusal.Message)];

    private static CommandId StepId(Loan loan) => new($"{loan.Id.Key}:step:{loan.Steps}");

    private const int DidLengthMax = 256;
    private const int FailuresMax = 64;
}
