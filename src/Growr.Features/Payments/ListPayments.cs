using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;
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
/// <param name="CollectedBy">Only payments that this person entered, such as cash they collected. Those with
/// `isOfficeCash` are found by "office" instead.</param>
/// <param name="Search">Words that must all fit: beginnings of the borrower's name, digits of the phone number, the
/// amount, the reference, or the key.</param>
/// <param name="OrderBy">What to sort by; by default KEY.</param>
/// <param name="Descending">True to reverse the order.</param>
/// <param name="NeedsChecker">True for only payments that a second person must confirm, false for only the
/// others.</param>
/// <param name="ProjectKey">Only payments of this project's loans.</param>
/// <param name="Branch">Only payments of the present loans of this branch.</param>
[Named("payments"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadPayments), Costly]
internal sealed record ListPayments(
    bool Waiting = false, DateOnly? FromOn = null, DateOnly? UntilOn = null, PaymentDirection? Direction = null,
    PaymentStatus? Status = null, PaymentRail? Rail = null, ActorId? CollectedBy = null, string? Search = null,
    PaymentOrder? OrderBy = null, bool Descending = false, bool? NeedsChecker = null, ProjectKey? ProjectKey = null,
    int? Branch = null)
    : ListQuery<SummedPage<PaymentView, PaymentTotals>>
{
    protected override async Task<SummedPage<PaymentView, PaymentTotals>> RunAsync(Call call)
    {
        if (call.Scope is not (Scope.OwnOrganization or Scope.AssignedBorrowers) || !call.Node.Has(call.Tenant))
            return new(this.EmptyPage<PaymentView>(), () => 0, []);
        if (Search is not null || Order == PaymentOrder.Borrower)
            call.NeedsPeople();
        var (page, sums) = await FindAsync(call, await call.Node.ListsAsync(call.Tenant));
        var records = await ListedRecords.OfAsync(call, page.Edges.Select(edge => call.IdOf(edge.Node.Key)));
        var shown = await this.ShownAsync(page, async payment =>
            await records.PaymentAsync(payment.Key) is { } found ? await SafeToPayAsync(call, found) : null);
        return new(shown, () => sums.Sum(sum => sum.Count), PaymentTotals.Of(sums));
    }

    /// <summary>Programs pay from this list, so it has no target for money that they must not send.</summary>
    private static async Task<PaymentView> SafeToPayAsync(Call call, PaymentView payment)
    {
        if (payment is not { Status: PaymentStatus.Pending, Facts.Target: not null })
            return payment;
        var loan = (await call.FindAnyLoanAsync(payment.Facts.LoanKey))!;
        return payment.IsHandedOver || await call.Get<PayoutObstacles>().OfPaymentAsync(payment, loan) is not null
            ? payment with { Facts = payment.Facts with { Target = null } }
            : payment;
    }

    private PaymentOrder Order => OrderBy ?? PaymentOrder.Key;

    private async Task<(Page<PaymentEntry> Page, IEnumerable<PaymentSum> Sums)> FindAsync(Call call, ListReader lists)
    {
        var (filter, search) = (FilterFor(call), SearchText.Of(Search));
        var query = filter.Query(Order) with { IsDown = Descending };
        var listed = new Listed<PaymentEntry>(this, $"{Order}", Tables.Payments, query);
        if (Waiting && Status is not (null or PaymentStatus.Pending))
            return (listed.Of([]), []);
        var people = filter.Agent is not null || search is not null || Order == PaymentOrder.Borrower
            ? await call.Get<PeopleIndex>().LinkedAsync(call.Tenant)
            : null;
        if (people is not null && search is { Clues: [_, ..] clues })
        {
            var found = new Matches<PaymentEntry>(
                filter.Query(), people.Candidates(Tables.Payments, filter.Query(), clues),
                some => people.WithOwners(some)
                    .Where(one => search.Fits(one.Borrower, [one.Row.Amount], one.Row.Sought, one.Row.Key.Value)));
            return (listed.Among(found), found.Rows().Select(PaymentSum.Of));
        }
        var sums = filter.SumsIn(lists).ToList();
        var count = sums.Sum(sum => sum.Count);
        return (listed.IsByName ? listed.ByBorrower(people!, count) : listed.Read(lists, count, null), sums);
    }

    private PaymentFilter FilterFor(Call call) => new()
    {
        FromOn = FromOn,
        UntilOn = UntilOn,
        Status = Waiting ? PaymentStatus.Pending : Status,
        Rail = Rail,
        Direction = Direction,
        Project = ProjectKey,
        NeedsChecker = NeedsChecker,
        CollectedBy = CollectedBy,
        Branch = call.ReadBranch(Branch),
        Agent = call.Scope == Scope.AssignedBorrowers ? OwnerKey.Of(call.Node, call.Tenant).AliasOf(call.User) : null,
    };
}
