using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Registers;

namespace Growr.Features.Payments;

/// <summary>
/// Payments of all loans: for admins those of their organization, for agents those of the borrowers they visit. By
/// default they are sorted by key.
/// </summary>
/// <param name="Waiting">True for only those that wait for a code or a proof.</param>
/// <param name="FromOn">First value date.</param>
/// <param name="UntilOn">Last value date.</param>
/// <param name="Direction">What a payment between an organization and a borrower is for.</param>
/// <param name="Status">Whether a payment counts.</param>
/// <param name="Rail">How money is sent between an organization and a borrower.</param>
/// <param name="CollectedBy">Only payments that this person entered, such as cash they collected.</param>
/// <param name="Search">Words that must all fit: beginnings of the borrower's name, digits of the phone number, the
/// amount, the reference, or the key.</param>
/// <param name="OrderBy">What to sort by; by default KEY.</param>
/// <param name="Descending">True to reverse the order.</param>
/// <param name="NeedsChecker">True for only payments that a second person must confirm, false for only the
/// others.</param>
/// <param name="ProjectKey">Only payments of this project's loans.</param>
[Named("payments"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadPayments), Costly]
internal sealed record ListPayments(
    bool Waiting = false, DateOnly? FromOn = null, DateOnly? UntilOn = null, PaymentDirection? Direction = null,
    PaymentStatus? Status = null, PaymentRail? Rail = null, ActorId? CollectedBy = null, string? Search = null,
    PaymentOrder? OrderBy = null, bool Descending = false, bool? NeedsChecker = null, ProjectKey? ProjectKey = null)
    : ListQuery<SummedPage<PaymentView, PaymentTotals>>
{
    protected override async Task<SummedPage<PaymentView, PaymentTotals>> RunAsync(Call call)
    {
        if (call.Scope is not (Scope.OwnOrganization or Scope.AssignedBorrowers) || !call.Node.Has(call.Tenant))
            return new(this.EmptyPage<PaymentView>(), 0, []);
        if (Search is not null || Order == PaymentOrder.Borrower)
            call.NeedsPeople();
        var records = await ListedRecords.OfAsync(call);
        var (register, search) = (call.Get<OfficeRegisters>().Of(call.Tenant), SearchText.Of(Search));
        var payments = (await register.PaymentsAsync()).Where(one => IsWanted(one.Value)).ToList();
        // There are many payments: whose they are is looked up only where it matters.
        var isByName = call.Scope == Scope.AssignedBorrowers || search is not null || Order == PaymentOrder.Borrower;
        var borrowers = isByName ? await BorrowersAsync(register) : [];
        var found = new List<Listed<PaymentEntry>>();
        foreach (var (key, payment) in payments)
        {
            var borrower = borrowers.GetValueOrDefault(payment.LoanKey);
            if ((call.Scope == Scope.OwnOrganization || borrower?.AgentId == call.User)
                && search?.Fits(borrower, [payment.Amount], payment.Sought, payment.Key.Value) != false)
                found.Add(new Listed<PaymentEntry>(PlaceOf(payment, borrower), key, payment));
        }
        var page = await Listed<PaymentEntry>.PageAsync(
            this, $"{Order}", Descending, found, payment => records.PaymentAsync(payment.Key));
        return new(page, found.Count, PaymentTotals.Of(found.Select(one => one.Item)));
    }

    private PaymentOrder Order => OrderBy ?? PaymentOrder.Key;

    private bool IsWanted(PaymentEntry payment) =>
        (FromOn is null || payment.On >= FromOn)
        && (UntilOn is null || payment.On <= UntilOn)
        && (Direction is null || payment.Direction == Direction)
        && (Status is null || payment.Status == Status)
        && (Rail is null || payment.Rail == Rail)
        && (CollectedBy is null || payment.By == CollectedBy)
        && (NeedsChecker is null || payment.NeedsChecker == NeedsChecker)
        && (ProjectKey is null || payment.ProjectKey == ProjectKey)
        && (!Waiting || payment.Status == PaymentStatus.Pending);

    private static async Task<Dictionary<LoanKey, PersonEntry>> BorrowersAsync(Register register)
    {
        var loans = (await register.LoansAsync()).Values.ToList();
        var people = await register.BorrowersAsync(loans.Select(loan => loan.UserDid));
        return loans.Where(loan => people.ContainsKey(loan.UserDid))
            .ToDictionary(loan => loan.Key, loan => people[loan.UserDid]);
    }

    private string PlaceOf(PaymentEntry payment, PersonEntry? borrower) => Order switch
    {
        PaymentOrder.On => Place.Of(payment.On),
        PaymentOrder.Amount => Place.Of(payment.Amount),
        PaymentOrder.Borrower => borrower?.Sought ?? "~",
        _ => "",
    };
}
