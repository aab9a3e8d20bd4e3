using Growr.Actors.Books;
using Growr.Actors.Common;
using Growr.Actors.Payments;

namespace Growr.Node.Lists;

/// <summary>What lists, searches and sums need of a <see cref="PaymentView"/>.</summary>
public sealed record PaymentEntry(
    PaymentKey Key, LoanKey LoanKey, ProjectKey ProjectKey, PaymentDirection Direction, PaymentRail Rail,
    PaymentStatus Status, Money Amount, DateOnly On, ActorId By, ActorId? ConfirmedBy, ConfirmationMethod? Method,
    string? Proof) : OwnedRow(ProjectKey)
{
    public override string Id => BookKeys.Payment(LoanKey, Key);

    /// <summary>Whether a second person must confirm it.</summary>
    public bool NeedsChecker { get; init; }

    public long Version { get; init; }

    /// <inheritdoc cref="PaymentFacts.BankAccount"/>
    public int? BankAccount { get; init; }

    /// <summary>That of its loan.</summary>
    public int Branch { get; init; }

    /// <summary>The reference as searches compare it.</summary>
    public string? Sought => Proof is null ? null : Reference.Canonical(Proof);

    /// <summary>Whose cash it changes; null for that of the office, out of which loans are paid out.</summary>
    public ActorId? CashHolder => this switch
    {
        { Method: ConfirmationMethod.TopUp or ConfirmationMethod.Moved } => null,
        _ when By == CashFloat.Office => null,
        { Direction: PaymentDirection.Repayment } => By,
        // Whoever entered the borrower's code has handed the money over.
        { Direction: not PaymentDirection.Disbursement, Method: ConfirmationMethod.AgentCode } => ConfirmedBy,
        _ => null,
    };

    /// <returns>Null before it was added.</returns>
    public static PaymentEntry? Of(Payment state) =>
        state.Answer(new PaymentQueries.GetPayment(state.Id)) is not PaymentView { Facts: var facts } view ? null : new(
            view.Key, facts.LoanKey, facts.ProjectKey, facts.Direction, facts.Rail, view.Status, facts.Amount, facts.On,
            CollectorOf(view), view.ConfirmedBy, view.Method, view.Proof)
        {
            NeedsChecker = facts.NeedsChecker,
            Version = view.Version,
            BankAccount = facts.BankAccount,
        };

    public override IEnumerable<Share> Shares()
    {
        var all = PaymentSum.ShareOf(this);
        var ofDay = all with { Key = all.Key with { Kind = SumKind.ByDay, Slot = On.DayNumber } };
        string?[] scopes = [Owner.Agent?.Value, ScopeOf(By), BranchScope.Stored(Branch)];
        return [.. all.AlsoFor(scopes), .. ofDay.AlsoFor(scopes), .. Cash()];
    }

    /// <summary>The scope of the sums of what a person has entered.</summary>
    internal static string ScopeOf(ActorId collector) => $"by {collector}";

    // Another person who hands out a return takes it from their own cash.
    private static ActorId CollectorOf(PaymentView payment) => payment.Facts switch
    {
        { Move: not null, Rail: PaymentRail.Cash } or { IsFromOffice: true } => CashFloat.Office,
        { IsOfficeCash: true } facts
            when facts.Direction == PaymentDirection.Repayment || payment.ConfirmedBy == facts.By => CashFloat.Office,
        var facts => facts.By,
    };

    /// <summary>What somebody took, and gave back.</summary>
    private Share[] Cash() =>
        this is not { Rail: PaymentRail.Cash, Status: PaymentStatus.Confirmed, CashHolder: { } person } ? []
        : Direction == PaymentDirection.Repayment ? [new(CashOf(person), Amount.MinorUnits)]
        : [new(CashOf(person), 0, Amount.MinorUnits)];

    private SumKey CashOf(ActorId person) => new(SumKind.Cash, 0, person.Value, Amount.Currency.Code, 0);
}
