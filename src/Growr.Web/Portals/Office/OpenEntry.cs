using Growr.Actors.Payments;
using Growr.Actors.Statements;

namespace Growr.Web.Portals.Office;

/// <summary>An entry of a statement that the office can settle. The node keeps no statement, so the form carries it.
/// </summary>
/// <param name="Number">Of the entry in its statement.</param>
/// <param name="Amount">As the statement has it.</param>
/// <param name="On">Its day.</param>
/// <param name="Proof">Its reference, by which the same money is never booked twice.</param>
/// <param name="Text">What the statement says beside it.</param>
/// <param name="Payment">The payment that waits for it; null for money that came in and fits nothing.</param>
internal sealed record OpenEntry(int Number, Money Amount, DateOnly On, string Proof, string Text, string? Payment)
{
    public const int FormMax = 100;

    /// <summary>Null for an entry that is settled, or needs more than a tick.</summary>
    public static OpenEntry? Of(ReconciledEntry found, IReadOnlyList<CashDeposit> deposits) => found switch
    {
        { Entry.IsReversal: true } => null,
        // One that has its proof waits for somebody who reads why it is doubted.
        { Outcome: ReconciledAs.Awaited, Booked: { Kind: MovementKind.Payment, Proof: null, Key: var key } } =>
            Of(found.Entry, key),
        { Outcome: ReconciledAs.Unmatched, Entry.IsCredit: true } when DepositOf(found, deposits) is null =>
            Of(found.Entry, payment: null),
        _ => null,
    };

    /// <summary>Repayments in cash are booked already when an agent brings them to the bank.</summary>
    public static CashDeposit? DepositOf(ReconciledEntry found, IReadOnlyList<CashDeposit> deposits) =>
        found is { Outcome: ReconciledAs.Unmatched, Entry: { IsCredit: true } entry }
            ? deposits.FirstOrDefault(deposit => deposit.Amount == entry.Amount && IsNear(deposit.On, entry.On))
            : null;

    public static IEnumerable<OpenEntry> In(SentForm form) =>
        from number in form.Numbers("entries").Distinct().Take(FormMax)
        let currency = Currency.TryParse(form[$"currency{number}"], out var named) ? named : throw form.Unknown
        select new OpenEntry(
            number, Money.TryParse(form[$"amount{number}"], currency, out var amount) ? amount : throw form.Unknown,
            form.Day($"on{number}"), form.Text($"proof{number}"), form[$"text{number}"],
            form.Optional($"payment{number}") is null ? null : form.Id($"payment{number}"));

    public IEnumerable<(string Name, string? Value)> Fields =>
    [
        ($"amount{Number}", Amount.ToDecimalString()), ($"currency{Number}", Amount.Currency.Code),
        ($"on{Number}", $"{On:O}"), ($"proof{Number}", Proof), ($"text{Number}", Text), ($"payment{Number}", Payment),
    ];

    public override string ToString() => $"entry {Number}";

    private static OpenEntry Of(StatementEntry entry, string? payment) => new(
        entry.Number, entry.Amount, entry.On, entry.BankReference ?? entry.Names()[0],
        entry.Text.Length > TextLengthMax ? entry.Text[..TextLengthMax] : entry.Text, payment);

    private static bool IsNear(DateOnly one, DateOnly other) => Math.Abs(one.DayNumber - other.DayNumber) <= 4;

    private const int TextLengthMax = 200;
}
