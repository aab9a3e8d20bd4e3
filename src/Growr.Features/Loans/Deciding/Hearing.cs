using System.Collections.Immutable;
using Growr.Actors.Identity;
using Growr.Actors.Identity.Eligibility;
using Growr.Actors.Lending;
using Growr.Actors.Origination;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;

namespace Growr.Features.Loans;

/// <summary>
/// An application as it is now, for somebody who decides on it: who may vote, which votes count, and which checks no
/// longer pass. All of that is read again for each vote, because days lie between them.
/// </summary>
internal sealed class Hearing(Call call, LoanView loan, ApplicationView application, DateOnly today) : IDisposable
{
    public static readonly Refusal NotByKey =
        new(Codes.Forbidden, "The credit committee decides on this loan, so an API key cannot.");

    public static readonly Refusal NoVotes =
        new(Codes.Forbidden, "This loan needs no votes. An admin approves or declines it.");

    private readonly CreditCommittee? _committee = call.Organization.Committee;
    private IDisposable? _turn;

    public LoanView Loan => loan;
    public DateOnly Today => today;
    public int OfferVersion => application.OfferVersion;
    public LoanSize Offer => new(loan.ContractAmount, loan.Duration);
    public ImmutableArray<Ballot> Ballots => application.Ballots ?? [];

    private LoanSize Asked => loan.Asked ?? Offer;
    private User? Borrower { get; init; }
    private ImmutableArray<LoanView> Others { get; init; }
    private List<User> Guarantors { get; init; } = [];

    /// <summary>For a decision. Until it is disposed, the borrower's other votes and applications wait.</summary>
    /// <exception cref="RefusedError">NOT_FOUND.</exception>
    public static async Task<Hearing> BeginAsync(Call call, LoanKey key)
    {
        var borrower = await call.Get<LoanLookup>().BorrowerOfAsync(call.Tenant, await call.LoanAsync(key));
        var turn = await call.Get<ApplicantLocks>().AcquireAsync([borrower?.Id.Value ?? key.Value]);
        try
        {
            var hearing = await ReadAsync(call, await call.LoanAsync(key), borrower);
            hearing._turn = turn;
            return hearing;
        }
        catch
        {
            turn.Dispose();
            throw;
        }
    }

    public static async Task<Hearing> ReadAsync(Call call, LoanView loan, User? borrower)
    {
        var all = borrower is null ? [] : await call.Get<LoanLookup>().LoansOfAsync(call.Tenant, borrower.Id);
        return new(call, loan, (await call.FindApplicationAsync(loan.Key))!, await call.TodayAsync())
        {
            Borrower = borrower,
            Guarantors = loan.Security is null ? [] : await call.Get<Guarantors>().BoundAsync(loan),
            Others = [.. all.Where(other => other.Key != loan.Key)],
        };
    }

    /// <summary>The principal of a borrower's loans, without the one that a top-up settles.</summary>
    public static List<Money> DebtsIn(IEnumerable<LoanView> others, EarlierLoan? settled) =>
    [
        .. from other in others
           where other.Key != settled?.LoanKey
           let debt = other.Status is LoanStatus.Draft or LoanStatus.Approved
               ? other.ContractAmount
               : other.OutstandingPrincipal
           where debt.IsPositive
           select debt,
    ];

    /// <summary>True if the loan will only refuse the command, or repeat its first answer.</summary>
    public async Task<bool> IsAnsweredByLoanAsync() =>
        loan.Status != LoanStatus.Draft || await call.Node.Entities.HasDone(call.IdOf(loan.Key), call.Command);

    public List<Money> Debts() => DebtsIn(Others, loan.Settles);

    public int VotesFor(LoanSize offer) => _committee?.VotesFor(Debts(), Asked.Amount, offer.Amount) ?? 0;

    public LoanContract ContractOf(LoanSize size) =>
        new(loan.Terms, size.Amount, size.Duration) { DueDates = loan.DueDates };

    /// <summary>Refuses a decision on an offer that another one has replaced.</summary>
    /// <exception cref="RefusedError">CONFLICT.</exception>
    public void RequireVersion(int? seen)
    {
        if ((seen ?? 0) != OfferVersion)
            throw new RefusedError(Codes.Conflict,
                $"Somebody has changed the offer to {Offer.Amount} meanwhile. Look at it again.");
    }

    /// <summary>What the guarantees and collateral lack for the present offer; null if they are enough.</summary>
    public async Task<Refusal?> ShortfallAsync() =>
        loan.Security is null ? null : (await call.Get<Guarantors>().OfAsync(call.Tenant, loan.Key))!.Shortfall;

    /// <summary>Why the caller cannot decide on an offer; null if they can.</summary>
    public async Task<Refusal?> BarAsync(LoanSize offer)
    {
        if (VotesFor(offer) == 0)
            return call.Caller.Role == Role.Auditor ? NoVotes : null;
        if (call.Caller.Key is not null)
            return NotByKey;
        var user = await call.Get<UserAccounts>().FindAsync(call.User);
        return BarOf(user) ?? ResetHold.RefusalOf(user!.Reset?.At, call.Now);
    }

    /// <summary>The count with the caller's vote for an offer; null if it needs no votes.</summary>
    /// <exception cref="RefusedError">FORBIDDEN: the caller cannot decide on it.</exception>
    public async Task<Tally?> TallyAsync(LoanSize offer)
    {
        if (await BarAsync(offer) is { } bar)
            throw new RefusedError(bar);
        var earlier = Ballots.Where(ballot => offer == Offer && ballot.By != call.User);
        return VotesFor(offer) is > 0 and var needed
            ? new(needed, await CountAsync(earlier.Append(new Ballot(call.User, call.Now, IsFor: true))))
            : null;
    }

    /// <summary>The voters in favour who can still vote, and are separate people.</summary>
    public async Task<ImmutableArray<ActorId>> CountAsync(IEnumerable<Ballot> ballots)
    {
        var accounts = new List<AdminAccount>();
        foreach (var ballot in ballots.Where(one => one.IsFor))
            if (BarOf(await call.Get<UserAccounts>().FindAsync(ballot.By)) is null)
                accounts.Add((await call.Get<AdminAccounts>().FindAsync(ballot.By)).During(ActTime.At(ballot.At)));
        return CreditCommittee.Separate(accounts);
    }

    /// <summary>Why something cannot be offered instead of the application; null if it can.</summary>
    public async Task<Refusal?> FaultOfAsync(LoanSize offer)
    {
        var project = (await call.Node.Projects.Find(call.Tenant, loan.ProjectKey))!.Offer;
        var criteria = KeptCriteria.Of((await RequestAsync())?.Criteria ?? project.EligibilityCriteria).Criteria;
        return LowerOffer.FaultOf(ContractOf(Asked), offer, loan.AppliedOn)
            ?? DecisionChecks.FaultOf(Asked, offer, project, criteria);
    }

    /// <summary>The obstacles and doubts that the application did not have.</summary>
    public async Task<List<FailedCheck>> ChecksAsync(LoanSize offer)
    {
        // An application that an earlier release has taken was not checked for this.
        if (OrganizationChecks.CostFailureOf(ContractOf(offer), Today) is { } aboveCostCap)
            return [aboveCostCap];
        if (loan.DecideUntil is null && _committee is null && offer == Asked)
            return [];
        // The agreement names the payoff of the application, and the payout keeps back that of its own day.
        var payoff = loan.Settles is { } earlier && await call.Get<TopUpQuotes>().OfAsync(loan) is var topUp
            ? Money.Max(earlier.Payoff, topUp?.Payoff ?? earlier.Payoff)
            : (Money?)null;
        List<FailedCheck> checks =
            [.. DecisionChecks.OfPrice(ContractOf(offer), Today, call.Organization.YearlyRateMax, payoff)];
        if (await RequestAsync() is not { } request)
            return checks;
        var facts = await call.Get<ILateFacts>().ReadAsync(loan, Borrower?.Id, request, Others);
        var isLate = call.Now >= application.Application.Verification.ExpiresAt;
        // While the result is valid, its answers stand in for those that cannot be had now.
        checks.AddRange(DecisionChecks.OfBorrower(loan, facts, call.Now)
            .Where(check => isLate || check.Code != Codes.StatusUnavailable));
        return checks;
    }

    public void Dispose() => _turn?.Dispose();

    private Refusal? BarOf(User? user)
    {
        if (user is not { Status: UserStatus.Active }
            || _committee?.Voters.FirstOrDefault(one => one.UserId == user.Id) is not { } voter)
            return new(Codes.Forbidden, "The credit committee decides on this loan, and you are not among its voters.");
        if (Guarantors.Exists(guarantor => IsSamePerson(voter, user, guarantor)))
            return new(Codes.Forbidden, "You may be a guarantor of this loan, so you cannot vote on it.");
        return Borrower is not null && IsSamePerson(voter, user, Borrower)
            ? new(Codes.Forbidden, "This may be your own loan, so you cannot vote on it.")
            : null;
    }

    private static bool IsSamePerson(Voter voter, User staff, User member) => voter.BorrowerId is { } own
        ? own == member.Id
        : KycIdentity.MayBeSameName(staff.Name, member.Name);

    private async Task<PresentationView?> RequestAsync() => loan.ResultId is { } id
        ? await call.Node.Presentations.Find(PresentationGateway.IdOf(call.Tenant, id))
        : null;
}

/// <summary>Reads again what the checks of an application have read.</summary>
internal interface ILateFacts
{
    Task<LateFacts> ReadAsync(
        LoanView loan, ActorId? borrower, PresentationView request, ImmutableArray<LoanView> others);
}
