using Growr.Actors.Lending;
using Growr.Actors.Payments;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>
/// What is left to post of a list of repayments. Nothing stores the list: each member's money is divided as if the
/// transfer had paid nothing yet, and what it has paid is taken off. So a list that comes again finds only its rest.
/// </summary>
internal sealed class ListPlan
{
    private readonly List<RepaymentImportRow> _rows;
    private readonly Money _none;
    private readonly List<ListedMember> _members = [];
    private readonly Dictionary<ActorId, ImportFault> _refused = [];
    private readonly HashSet<ActorId> _known = [];

    /// <param name="rows">As they were read.</param>
    /// <param name="debts">Of at least the members whom they name.</param>
    /// <param name="held">What the cash book holds of the transfer.</param>
    /// <param name="currency">Of all amounts.</param>
    public ListPlan(List<RepaymentImportRow> rows, MemberDebts debts, IEnumerable<CashFacts> held, Currency currency)
    {
        _rows = rows;
        _none = Money.Zero(currency);
        var heldFor = held.ToLookup(facts => facts.MemberId, facts => facts.Amount);
        foreach (var own in rows.Where(row => row.Borrower is not null).GroupBy(row => row.Borrower!))
            Add(own.Key, [.. own], debts, SumOf(heldFor[own.Key.Id]));
    }

    public List<(ActorId Member, LoanShare Share)> NewParts { get; } = [];

    public List<(ActorId Member, Money Amount)> NewHeld { get; } = [];

    public Money Sum => SumOf(_rows.Select(row => row.Amount ?? _none));

    public IEnumerable<ListedMember> Members => _members.Where(member => !IsRefused(member.Borrower.Id));

    public IEnumerable<RepaymentImportRow> Rows => _rows.Select(row =>
        row.Borrower is not { Id: var member } ? row
        : _refused.TryGetValue(member, out var why) ? row with { Outcome = LoanOutcomeOfImport.Refused, Reason = why }
        : _known.Contains(member) ? row with { Outcome = LoanOutcomeOfImport.Known }
        : row);

    public Money NewMoney =>
        SumOf(NewParts.Select(part => part.Share.Amount).Concat(NewHeld.Select(held => held.Amount)));

    /// <summary>A row that fits no member and has the sum of several others, such as a total above them.</summary>
    public RepaymentImportRow? FindPossibleTotal()
    {
        var sum = Sum;
        var counted = _rows.Where(row => row.Amount is not null).ToList();
        return counted.Count > 2
            ? counted.Find(row => row is { Borrower: null, Amount: { } amount } && amount == sum - amount)
            : null;
    }

    public bool IsRefused(ActorId member) => _refused.ContainsKey(member);

    public void Refuse(ActorId member, string code, string why) => _refused[member] = new(code, "amount", "", why);

    public ListedMember WithoutRow(BorrowerName member, MemberDebts debts) =>
        new(member, AskedOf(debts.Loans[member.Id]), _none, [], _none);

    private void Add(BorrowerName member, List<RepaymentImportRow> rows, MemberDebts debts, Money held)
    {
        var amount = SumOf(rows.Select(row => row.Amount!.Value));
        var (loans, posted) = (debts.Loans[member.Id], debts.Parts[member.Id].ToList());
        var used = SumOf(posted.Select(part => part.Amount)) + held;
        if (amount.IsNegative)
        {
            Refuse(member.Id, Codes.Validation, $"The lines of this member add up to {amount}. A list cannot take "
                + $"money back: remove them, and reverse or refund the earlier payment.");
            return;
        }
        if (used == amount)
        {
            _known.Add(member.Id);
            _members.Add(new(member, AskedOf(loans), amount, [.. posted], held));
            return;
        }
        var named = rows.Where(row => row.LoanKey is not null).GroupBy(row => row.LoanKey!.Value)
            .ToDictionary(same => same.Key, same => SumOf(same.Select(row => row.Amount!.Value)));
        var division = Division.Of(amount, loans, named);
        if (posted.Except(division.Parts).Any() || (held.IsPositive && held != division.Held))
        {
            Refuse(member.Id, Codes.Duplicate, $"This transfer already has {used} for this member, and the list has "
                + $"{amount}. To change it, first reverse it as entered wrongly.");
            return;
        }
        _members.Add(new(member, AskedOf(loans), amount, division.Parts, division.Held));
        NewParts.AddRange(division.Parts.Except(posted).Select(part => (member.Id, part)));
        if (division.Held != held)
            NewHeld.Add((member.Id, division.Held));
    }

    private Money AskedOf(IEnumerable<LoanDebts> loans) =>
        SumOf(loans.Select(loan => Money.Min(loan.AllDue, loan.Payoff)));

    private Money SumOf(IEnumerable<Money> amounts) => amounts.Aggregate(_none, (sum, amount) => sum + amount);
}
