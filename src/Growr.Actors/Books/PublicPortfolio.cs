using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Common.Checkpoints;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Actors.Books;

/// <summary>What the public loan book remembers of one project, and how it says it.</summary>
internal sealed class PublicPortfolio
{
    private readonly PublicationQueue<PublicLoanRow> _queue = new();
    private readonly Dictionary<string, Crowd> _servedBy = [];
    private readonly PublicFigures _figures = new();
    private Items<LoanKey, PublicLoan> _loans = new();
    private Items<LoanKey, SecuredPrincipal> _secured = new();
    private string? _lastFigures;

    public IEnumerable<(string LoanRef, JsonObject Row)> Release(ProjectKey project, DateTimeOffset now) =>
        _queue.Release(now).Select(one => (one.LoanRef, one.Row.ToJson(project, one.LoanRef, _loans[one.Row.Key])));

    public JsonObject? Figures(ProjectKey project, string month, BusinessDayEvents.DayClosed closed) =>
        _figures.Of(project, month, closed, _loans, _secured);

    public void LearnSecurity(Loan loan) => _secured =
        SecuredPrincipal.Of(loan) is { } parts ? _secured.SetItem(loan.Key, parts) : _secured.Remove(loan.Key);

    /// <summary>Remembers the figures of a month that is due to be published.</summary>
    /// <returns>True if they show that nothing is owed, and are those of the month before.</returns>
    public bool NoteMonth(JsonObject figures)
    {
        var mayOwe = PublishedMonth.Of(figures, Currency.Parse((string)figures["currency"]!)).MayOwe();
        var before = _lastFigures;
        _lastFigures = string.Join(',', figures.Where(field => field.Key != "month")
            .Select(field => $"{field.Key}:{field.Value?.ToJsonString()}"));
        return !mayOwe && _lastFigures == before;
    }

    /// <summary>Takes over what an event made of a loan. Drafts and what never became a loan stay unknown.</summary>
    public void Learn(ILoanEvent @event, LoanView loan, Loan state)
    {
        if (!_loans.TryGetValue(loan.Key, out var known))
        {
            if (loan.Status != LoanStatus.Approved && @event is not LoanEvents.LoanImported) return;
            _queue.AddBorrower(loan.UserDid);
            _servedBy.TryAdd(loan.VerifierDid, new Crowd());
            _servedBy[loan.VerifierDid].Add(loan.UserDid);
        }
        var events = known?.Events ?? [];
        if (LoanBook.TypeOf(@event) is { } type) events = events.Add((type, Coarse.Week(@event.Meta.At)));
        var writtenOff = @event switch
        {
            _ when @event is LoanEvents.WaiverUndone || loan.WaivedPrincipal().IsPositive => loan.WrittenOffPrincipal,
            LoanEvents.LoanWrittenOff lost => lost.Principal,
            LoanEvents.RepaymentRegistered or LoanEvents.LoanRecounted or LoanEvents.WriteOffUndone
                or LoanEvents.ImportTakenBack => loan.WrittenOffPrincipal,
            _ => known?.WrittenOff,
        };
        var row = PublicLoanRow.Of(loan, _servedBy[loan.VerifierDid].HidesOne, events.Length);
        _loans = _loans.SetItem(loan.Key,
            new(row, events, writtenOff, LoanShare.Of(loan, state, writtenOff), PublicLoan.ScheduleOf(loan),
                state.Account is { } account ? FirstPlan.LinesOf(account, loan) : [], Exposure.Of(state.Account)));
        // A row that says nothing new would still say that something happened.
        if (row != known?.Row) _queue.Add(loan.LoanRef, @event.Meta.At, row);
    }
}
