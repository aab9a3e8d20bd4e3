using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Loans;

/// <summary>
/// Loans and applications: for borrowers their own, for agents those of the borrowers they visit, for admins those of
/// their organization. By default they are sorted by key.
/// </summary>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="Status">Status of a loan.</param>
/// <param name="BorrowerId">Only loans of this borrower. For admins, and for the agent who visits the borrower.</param>
/// <param name="AgentId">Only loans of the borrowers whom this agent visits. For admins.</param>
/// <param name="LateByMoreThan">Only loans that are late by more than this number of days.</param>
/// <param name="DueUntil">Only loans with an unpaid instalment that is due on this day or before.</param>
/// <param name="Search">Words that must all fit: beginnings of the borrower's name, digits of the phone number, an
/// amount of the loan, or its key.</param>
/// <param name="OrderBy">What to sort by; by default KEY.</param>
/// <param name="Descending">True to reverse the order.</param>
/// <param name="BorrowerName">Any part of the borrower's name; accents and capitals do not matter.</param>
[Named("loans"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans), Costly]
internal sealed record ListLoans(
    ProjectKey? ProjectKey = null, LoanStatus? Status = null, ActorId? BorrowerId = null, ActorId? AgentId = null,
    int? LateByMoreThan = null, DateOnly? DueUntil = null, string? Search = null, LoanOrder? OrderBy = null,
    bool Descending = false, string? BorrowerName = null) : ListQuery<SummedPage<LoanView, LoanTotals>>
{
    protected override async Task<SummedPage<LoanView, LoanTotals>> RunAsync(Call call)
    {
        if (AgentId is not null)
            call.Needs(Scope.OwnOrganization);
        if (call.Scope is not (Scope.OwnOrganization or Scope.AssignedBorrowers or Scope.Self)
            || !call.Node.Has(call.Tenant))
            return new(this.EmptyPage<LoanView>(), 0, []);
        if ((Search ?? BorrowerName) is not null || (BorrowerId ?? AgentId) is not null || Order == LoanOrder.Borrower)
            call.NeedsPeople();
        var records = await ListedRecords.OfAsync(call);
        var found = await FindAsync(call, call.Get<OfficeRegisters>().Of(call.Tenant));
        var page = await Listed<LoanEntry>.PageAsync(
            this, $"{Order}", Descending, found, loan => records.LoanAsync(loan.Key));
        return new(page, found.Count, LoanTotals.Of(found.Select(one => one.Item)));
    }

    private LoanOrder Order => OrderBy ?? LoanOrder.Key;

    private async Task<List<Listed<LoanEntry>>> FindAsync(Call call, Register register)
    {
        // Without this a borrower's own list would look up the owners of all loans.
        var own = call.Scope == Scope.Self ? await call.OwnSubjectsAsync() : null;
        var loans = (await register.LoansTodayAsync(loan => IsWanted(loan) && own?.Contains(loan.UserDid) != false))
            .Where(one => LateByMoreThan is null || one.Value.DaysPastDue > LateByMoreThan).ToList();
        if (BorrowerId is { } named)
            await CheckBorrowerAsync(call, register, named);
        var (search, name) = (SearchText.Of(Search), SearchText.Folded(BorrowerName ?? "").Trim());
        // Whose loans they are is looked up only where it matters.
        var isByName = call.Scope != Scope.OwnOrganization || (BorrowerId ?? AgentId) is not null
            || search is not null || name.Length > 0 || Order == LoanOrder.Borrower;
        var people = await register.BorrowersAsync(isByName ? loans.Select(loan => loan.Value.UserDid) : []);
        // The number that an imported loan had before leads to its key, and is in no book.
        var numbered = Search is null ? null : call.Get<LoanLookup>().ImportedKeyOf(call.Tenant, Search);
        var found = new List<Listed<LoanEntry>>();
        foreach (var (key, loan) in loans)
        {
            var borrower = people.GetValueOrDefault(loan.UserDid);
            if (name.Length > 0 && borrower?.Sought.Contains(name, StringComparison.Ordinal) != true)
                continue;
            if (IsShown(call, borrower) && ((loan.Key == numbered && borrower is not null)
                || search?.Fits(borrower, [loan.ContractAmount, loan.Outstanding], loan.Key.Value) != false))
                found.Add(new Listed<LoanEntry>(PlaceOf(loan, borrower), key, loan));
        }
        return found;
    }

    private bool IsWanted(LoanEntry loan) =>
        (ProjectKey is null || loan.ProjectKey == ProjectKey)
        && (Status is null || loan.Status == Status)
        && (DueUntil is null || loan.NextDueOn <= DueUntil);

    /// <summary>Whose loans the caller may see, and wants to.</summary>
    private bool IsShown(Call call, PersonEntry? person) =>
        (BorrowerId is null || person?.Id == BorrowerId)
        && (AgentId is null || person?.AgentId == AgentId)
        && call.Scope switch
        {
            Scope.OwnOrganization => true,
            Scope.AssignedBorrowers => person?.AgentId == call.User,
            _ => person?.Id == call.User,
        };

    private static async Task CheckBorrowerAsync(Call call, Register register, ActorId id)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        if ((await register.PeopleAsync()).GetValueOrDefault(id) is not { Type: UserType.Borrower } person
            || (call.Scope == Scope.AssignedBorrowers && person.AgentId != call.User))
            throw RefusedError.NotFound("No such borrower.");
    }

    private string PlaceOf(LoanEntry loan, PersonEntry? borrower) => Order switch
    {
        LoanOrder.Borrower => borrower?.Sought ?? "~",
        LoanOrder.AppliedOn => Place.Of(loan.AppliedOn),
        LoanOrder.Amount => Place.Of(loan.ContractAmount),
        LoanOrder.Outstanding => Place.Of(loan.Outstanding),
        LoanOrder.NextDueOn => Place.Of(loan.NextDueOn),
        LoanOrder.DaysPastDue => Place.Of(loan.DaysPastDue),
        _ => "",
    };
}
