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
/// amount of the loan, its key, or its number. Staff can also give the eight characters by which text messages name a
/// loan. Admins can also give a `loanRef` or its first eight characters, which is noted in the audit log.</param>
/// <param name="OrderBy">What to sort by; by default KEY.</param>
/// <param name="Descending">True to reverse the order.</param>
/// <param name="BorrowerName">Any part of the borrower's name; accents and capitals do not matter.</param>
/// <param name="Running">True for only loans that are DISBURSED or DEFAULTED.</param>
/// <param name="AtRisk">True for only the loans that `lendingFigures` counts in `atRisk30`.</param>
/// <param name="Branch">Only the loans of this branch.</param>
[Named("loans"), Needs(Act.ReadLoans), ForKeys(ApiRight.ReadLoans), Costly]
internal sealed record ListLoans(
    ProjectKey? ProjectKey = null, LoanStatus? Status = null, ActorId? BorrowerId = null, ActorId? AgentId = null,
    int? LateByMoreThan = null, DateOnly? DueUntil = null, string? Search = null, LoanOrder? OrderBy = null,
    bool Descending = false, string? BorrowerName = null, bool Running = false, bool AtRisk = false, int? Branch = null)
    : ListQuery<SummedPage<LoanView, LoanTotals>>
{
    protected override async Task<SummedPage<LoanView, LoanTotals>> RunAsync(Call call)
    {
        if (AgentId is not null)
            call.Needs(Scope.OwnOrganization);
        if (call.Scope is not (Scope.OwnOrganization or Scope.AssignedBorrowers or Scope.Self)
            || !call.Node.Has(call.Tenant))
            return new(this.EmptyPage<LoanView>(), () => 0, []);
        if ((Search ?? BorrowerName) is not null || (BorrowerId ?? AgentId) is not null || Order == LoanOrder.Borrower)
            call.NeedsPeople();
        if (BorrowerId is { } named)
            await CheckBorrowerAsync(call, named);
        var lists = await (await call.Node.ListsAsync(call.Tenant)).AgedAsync();
        var (page, sums, dues) = await FindAsync(call, lists);
        var stored = lists.ViewsOf(page.Edges.Select(edge => edge.Node));
        var others = page.Edges.Select(edge => edge.Node.Key).Except(stored.Keys).ToList();
        var records = others is [] ? null : await ListedRecords.OfAsync(call, others.Select(key => call.IdOf(key)));
        var shown = await this.ShownAsync(page, async loan =>
            stored.TryGetValue(loan.Key, out var view) ? call.Seen(view) : await records!.LoanAsync(loan.Key));
        return new(shown, () => sums.Sum(sum => sum.Count), LoanTotals.Of(sums, dues));
    }

    private LoanOrder Order => OrderBy ?? LoanOrder.Key;

    private async Task<(Page<LoanEntry> Page, IEnumerable<LoanSum> Sums, Func<IEnumerable<RowSum>?> Dues)> FindAsync(
        Call call, ListReader lists)
    {
        var filter = new LoanFilter
        {
            Project = ProjectKey,
            Status = Status,
            DueUntil = DueUntil,
            LateByMoreThan = LateByMoreThan,
            IsRunning = Running,
            IsAtRisk = AtRisk,
            Branch = call.ReadBranch(Branch),
            Agent = OwnerKey.Of(call.Node, call.Tenant)
                .AliasOf(call.Scope == Scope.AssignedBorrowers ? call.User : AgentId),
        };
        var query = filter.Query(Order) with { IsDown = Descending };
        var listed = new Listed<LoanEntry>(this, $"{Order}", Tables.Loans, query);
        if (await SearchAsync(call, lists, filter.Query()) is { } found)
            return (listed.Among(found), found.Rows().Select(LoanSum.Of), () => filter.DuesOf(found.Rows()));
        var people = filter.Agent is not null || Order == LoanOrder.Borrower
            ? await call.Get<PeopleIndex>().LinkedAsync(call.Tenant)
            : null;
        var sums = filter.SumsIn(lists).ToList();
        var count = sums.Sum(sum => sum.Count);
        return (listed.IsByName ? listed.ByBorrower(people!, count) : listed.Read(lists, count, null), sums,
            () => filter.DuesIn(lists));
    }

    /// <summary>The loans of one borrower, or those that fit what was typed; null if neither is asked for.</summary>
    private async Task<Matches<LoanEntry>?> SearchAsync(Call call, ListReader lists, RowQuery query)
    {
        var (search, name) = (SearchText.Of(Search), SearchText.Folded(BorrowerName ?? "").Trim());
        // The number that an imported loan had before leads to its key, and is in no book.
        var numbered = Search is null ? null : call.Get<LoanLookup>().ImportedKeyOf(call.Tenant, Search);
        if (call.Scope == Scope.Self)
        {
            var own = (await OwnAsync(call, lists, query)).Where(Fits).ToList();
            return new(query, _ => own.ConvertAll(one => one.Item1), _ => own);
        }
        List<Clue> clues = [.. search?.Clues ?? []];
        if (name.Length > 0)
            clues.Add(Clue.OfName(name));
        if (BorrowerId is null && clues is [])
            return null;
        var people = await call.Get<PeopleIndex>().LinkedAsync(call.Tenant);
        if (BorrowerId is null && name is ""
            && await LoanRefSearch.FindAsync(call, lists, query, Search) is [_, ..] referred)
            return new(query, _ => [.. referred], people.WithOwners);
        if (BorrowerId is { } id)
            return new(query, part => people.RowsOf(Tables.Loans, part, [id]), Fitting);
        var candidates = people.Candidates(Tables.Loans, query, clues);
        var imported = lists.Rows(Tables.Loans, query.Among("sought_key", [$"{numbered}".ToUpperInvariant()]));
        var found = new Matches<LoanEntry>(
            query, part => [.. candidates(part).UnionBy(imported, one => one.Id)], Fitting);
        if (name is not "" || !AgreementSearch.CanFind(Search) || !found.IsEmpty)
            return found;
        var signed = await AgreementSearch.FindAsync(call, lists, query, Search);
        return new(query, _ => [.. signed], people.WithOwners);

        IEnumerable<(LoanEntry, PersonEntry?)> Fitting(List<LoanEntry> some) => people.WithOwners(some).Where(Fits);

        bool Fits((LoanEntry, PersonEntry?) one) => one is var (loan, borrower)
            && (name.Length == 0 || borrower?.Sought.Contains(name, StringComparison.Ordinal) == true)
            && ((loan.Key == numbered && borrower is not null)
                || search?.Fits(borrower, [loan.ContractAmount, loan.Outstanding], loan.Key.Value) != false);
    }

    /// <summary>A borrower does not wait for the index of all people.</summary>
    private static async Task<IEnumerable<(LoanEntry, PersonEntry?)>> OwnAsync(
        Call call, ListReader lists, RowQuery query)
    {
        var loans = lists.Rows(Tables.Loans, query.Among("subject", await call.OwnSubjectsAsync()));
        var owners = await call.Get<People>().BorrowersAsync(call.Tenant, loans.Select(loan => loan.UserDid));
        return loans.Select(loan => (loan, Owner: owners.GetValueOrDefault(loan.UserDid)))
            .Where(one => one.Owner?.Id == call.User);
    }

    private static async Task CheckBorrowerAsync(Call call, ActorId id)
    {
        call.Needs(Scope.OwnOrganization, Scope.AssignedBorrowers);
        var person = (await call.Get<People>().FindAsync(call.Tenant, [id])).GetValueOrDefault(id);
        if (person?.Type != UserType.Borrower || (call.Scope == Scope.AssignedBorrowers && person.AgentId != call.User))
            throw RefusedError.NotFound("No such borrower.");
    }
}
