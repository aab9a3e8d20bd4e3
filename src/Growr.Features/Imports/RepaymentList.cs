using Growr.Actors.Statements;
using Growr.Features.Registers;

namespace Growr.Features.Imports;

/// <summary>Reads the rows of a payer's list, in their order: whose money each is, or why it is nobody's.</summary>
internal sealed class RepaymentList(BorrowerSearch borrowers, LoanNumbers loans, RowRemarks remarks, Currency currency)
{
    public static readonly ListForm Form = new(
        [
            new("status", ListValue.Text,
                "=status, deduction status, payment status, repayment status, transaction status, =statut, =estado, "
                + "=situacao, =hali",
                "The status. Growr asks about one that does not say that the money was paid."),
            new("type", ListValue.Text,
                "=type, deduction type, type of deduction, transaction type, deduction name, type de retenue, =tipo, "
                + "=concepto, =aina, aina ya makato",
                "The kind of money. Growr asks about one that is not for a loan."),
            new("currency", ListValue.Text, "=currency, =currency code, =ccy, =devise, =moneda, =moeda, =sarafu",
                "The currency of the amount."),
            new(null, ListValue.Text,
                "employer, company, department, bank, branch, salary, gross, net pay, balance, saving, share, date, "
                + "month, period, type, loan amount, payroll no, payroll number, employeur, salaire, solde, epargne, "
                + "empresa, salario, saldo, ahorro, mwajiri, mshahara, salio, akiba"),
            new("loan", ListValue.Text,
                "loan number, loan no, loan id, loan ref, loan account, numero de pret, numero du pret, n pret, "
                + "numero de prestamo, numero del prestamo, namba ya mkopo, nambari ya mkopo",
                "The number of the loan."),
            new("amount", ListValue.Amount,
                "amount, deduction, deducted, repayment, recovery, instalment, installment, paid, =total, montant, "
                + "retenue, remboursement, importe, monto, descuento, cuota, kiasi, makato, marejesho",
                "The amount that was paid for the member."),
            new("member", ListValue.Text, $"member number, {MemberList.MemberNumbers}", "The member number."),
            .. MemberList.Form.Columns.Where(column =>
                column.Name is null or "firstName" or "middleName" or "lastName" or "phone" or "name"),
        ],
        [["member", "loan", "phone", "name", "lastName"], ["amount"]],
        "Member number, Name, Amount",
        RowsMax: 20_000)
    {
        Numbers = ["member"],
    };

    private readonly Dictionary<(ActorId, LoanKey?), int> _lines = [];
    private readonly ColumnSum _sum = new("amount");

    /// <exception cref="StatementException">An amount can mean two things.</exception>
    public RepaymentImportRow Read(ListRow row)
    {
        var read = new RepaymentImportRow(row.Line, row.Sheet, LoanOutcomeOfImport.Refused);
        if (row.Problem is { } problem)
            return read with { Reason = ImportFault.Invalid("row", row.Text, problem) };
        var isNamed = row.HasAny("member", "loan", "phone", "name", "firstName", "lastName");
        var (borrower, loan, nobody) = loans.Find(row, borrowers);
        var cell = Cell.Of(row, "amount");
        if (borrower is null && !cell.Value.Any(char.IsDigit) && (row.IsNote || !isNamed))
            return EndOfSection("This line has no amount, so it was taken for a note.");
        var amount = Money.Zero(currency);
        if (MemberList.IsGiven(cell.Value) && !TryAmount(row, out amount))
            return read with
            {
                Reason = cell.FractionFault ?? cell.Fault(
                    $"{cell.QuotedValue} is not an amount in {currency}. Write it like "
                    + $"{TypedAmount.Example(currency)}."),
            };
        if (borrower is null && (row.IsSum || (!isNamed && _sum.MayBeSum(amount))))
            return EndOfSection("This line was taken for a sum.");
        if (amount.IsZero)
            return Ignored("This line has no amount, so nothing is posted for it.");
        // This may be a wrong total, or one that is called "Net payable". Its amount would double the transfer.
        if (borrower is null && (!isNamed || _sum.MayBeSumOfSeveral(amount)))
            return read with { Reason = nobody };
        _sum.Add(row);
        // Without its amount, because that may not be a part of the transfer.
        var doubt = CurrencyFault(Cell.Of(row, "currency"))
            ?? remarks.QuestionAbout(RepaymentWords.DoubtsIn(row, remarks.In(row), currency));
        if (doubt is not null)
            return read with { Reason = doubt };
        read = read with { Amount = amount, LoanKey = loan?.Key };
        if (borrower is null)
            return read with { Reason = nobody };
        return read with
        {
            Outcome = LoanOutcomeOfImport.New,
            Borrower = BorrowerName.Of(borrower),
            Warning = _lines.TryAdd((borrower.Id, loan?.Key), row.Line) ? null
                : $"Line {_lines[(borrower.Id, loan?.Key)]} is for the same member. Their amounts are added.",
        };

        RepaymentImportRow EndOfSection(string why) =>
            _sum.EndWith(row) is { } mismatch ? read with { Reason = mismatch } : Ignored(why);

        RepaymentImportRow Ignored(string why) =>
            read with { Outcome = LoanOutcomeOfImport.Ignored, Reason = ImportFault.Invalid("row", row.Text, why) };
    }

    private ImportFault? CurrencyFault(Cell cell)
    {
        var named = CurrencyNames.TryParse(cell.Value, currency, out var parsed)
            ? parsed
            : CurrencyNames.In(cell.Value, currency);
        return !MemberList.IsGiven(cell.Value) || named == currency
            ? null
            : cell.Fault($"This line has the currency {cell.QuotedValue}, but the transfer is in {currency}. Correct "
                + $"the line, or remove it.");
    }

    private bool TryAmount(ListRow row, out Money amount) => row.TryAmount("amount", out amount)
        && amount.Currency == currency && Math.Abs(amount.MinorUnits) <= long.MaxValue / Form.RowsMax;
}
