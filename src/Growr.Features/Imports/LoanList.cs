using System.Globalization;
using Growr.Actors.Lending;
using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>A running loan as a list has it.</summary>
/// <param name="Number">By which the organization knows it; null where the list has none.</param>
/// <param name="Amount">What was lent.</param>
/// <param name="Duration">Instalments in all.</param>
/// <param name="Terms">As agreed.</param>
/// <param name="PaidOutOn">When the borrower got the money.</param>
/// <param name="Opening">What is owed.</param>
internal sealed record ListedLoan(
    string? Number,
    Money Amount,
    int Duration,
    LoanTerms Terms,
    DateOnly PaidOutOn,
    LoanOpening Opening
)
{
    /// <summary>How the row differs from the loan's own schedule; null if it does not.</summary>
    public string? Warning { get; init; }

    /// <summary>It is set if the listed interest may include that of future instalments.</summary>
    public EarnedInterest? Earned { get; init; }

    /// <summary>Whether the row states the maturity date.</summary>
    public bool HasEnd { get; init; }

    /// <summary>True if the row states neither interest nor a total, so that the interest is calculated.</summary>
    public bool LacksInterest { get; init; }

    public Money? InterestPaid { get; init; }
    public Money? PenaltiesPaid { get; init; }
}

/// <summary>Reads the rows of a list of running loans. What a row does not name is as the project has it.</summary>
/// <param name="project">Terms of the project.</param>
/// <param name="currency">Of the project.</param>
/// <param name="on">The day of the balances.</param>
internal sealed class LoanList(LoanTerms project, Currency currency, DateOnly on)
{
    // A row without a balance owes its amount less "Principal paid". A row with a total must add up to it. Interest is
    // not calculated for a flat or late loan whose principal differs from its schedule, because some of that interest
    // may be paid.

    private readonly ListedTerms _terms = new(project, currency);
    private readonly ListedLabels _labels = new(project, currency);

    /// <summary>Phrases find the table, its texts and days; <see cref="LoanColumns"/> reads the figures.</summary>
    public static readonly ListForm Form = new(
        [
            new("status", ListValue.Text,
                "=status, =loan status, =loan status name, =account status, =current status, =loan state, =statut, "
                + "=statut du pret, =etat du pret, =estado del prestamo, =situacao, =hali, =hali ya mkopo"),
            new("currency", ListValue.Text,
                "=currency, =currency code, =loan currency, =ccy, =devise, =moneda, =moeda, =wahrung, =sarafu"),
            new("method", ListValue.Text,
                "=interest method, =loan interest method, =interest calculation method, =methode d interet, "
                + "=metodo de interes, =metodo de juros, =zinsmethode"),
            new("endsOn", ListValue.Day,
                "=maturity, =maturity date, =loan maturity date, =expected maturity date, =expected matured on, "
                + "=matures on, =end date, =loan end date, =final due date, =date de fin, =echeance finale, "
                + "=vencimiento final, =vencimento final, =laufzeitende, =tarehe ya kumaliza"),
            new(ListedGuarantors.Column, ListValue.Text,
                "=guarantors on paper, =cautions sur papier, =avalistas en papel, =wadhamini wa karatasi"),
            new("instalment", ListValue.Amount,
                "=instalment amount, =installment amount, =monthly instalment, =monthly installment, "
                + "=monthly payment, =monthly repayment, =weekly payment, =weekly instalment, =emi"),
            new("arrears", ListValue.Amount, "=arrears"),
            new("principalLate", ListValue.Amount, "=principal overdue"),
            new("interestLate", ListValue.Amount, "=interest overdue"),
            new("interestPaid", ListValue.Amount, "=interest paid"),
            new("penaltiesPaid", ListValue.Amount, "=penalties paid"),
            new(null, ListValue.Text, Others),
            new(
                "number",
                ListValue.Text,
                "loan no, loan number, loan id, loan account, loan code, loan ref, "
                    + "contract no, contract number, contract, reference, ref no, ref, numero de pret, n pret, "
                    + "numero de "
                    + "prestamo, numero do emprestimo, darlehensnummer, kreditnummer, namba ya mkopo, "
                    + "nambari ya mkopo"
            ),
            new(
                "total",
                ListValue.Amount,
                "total outstanding, total due, total owed, total balance, total to pay, "
                    + "amount due, amount owed, total arrears and balance, total restant, saldo total, jumla ya deni, "
                    + "=total"
            ),
            new(
                "principal",
                ListValue.Amount,
                "principal outstanding, outstanding principal, principal balance, "
                    + "principal owed, principal due, principal left, principal remaining, remaining principal, unpaid "
                    + "principal, capital restant, capital restant du, saldo capital, capital pendiente, salio la mkopo"
            ),
            new(
                "interest",
                ListValue.Amount,
                "interest outstanding, outstanding interest, interest balance, "
                    + "interest due, interest owed, interest arrears, accrued interest, unpaid interest, interest "
                    + "left, "
                    + "interest remaining, remaining interest, interet du, interets restant, interes pendiente, riba, "
                    + "=interest, =interet, =interes"
            ),
            new(
                "fee",
                ListValue.Amount,
                "fee, fee outstanding, outstanding fee, charge, frais, comision, " + "comisiones, ada"
            ),
            new(
                "penalty",
                ListValue.Amount,
                "penalty, penalties, penalty outstanding, fine, late fee, late charge, "
                    + "penalite, mora, multa, faini, adhabu"
            ),
            new(
                "left",
                ListValue.Text,
                "instalments left, installments left, instalments remaining, installments "
                    + "remaining, remaining instalments, remaining installments, unpaid instalments, unpaid "
                    + "installments, periods left, months left, weeks left, remaining months, echeances restantes, "
                    + "cuotas pendientes"
            ),
            new(
                "paidOutOn",
                ListValue.PastDay,
                "disbursement date, date disbursed, disbursed on, paid out on, paid "
                    + "out, payout date, loan date, date of loan, date issued, issue date, issued on, issued, date "
                    + "given, release date, start date, date du pret, date de deblocage, date de decaissement, fecha "
                    + "de "
                    + "desembolso, fecha del prestamo, tarehe ya mkopo, =date, =disbursed, date d octroi, "
                    + "data de desembolso, data do emprestimo, auszahlungsdatum, auszahlung am, tarehe ya kutolewa, "
                    + "disbursed date, disbursal date, released date, date released, released on, =released"
            ),
            new(
                "nextDueOn",
                ListValue.Day,
                "next due date, next due, next due on, due date, next payment date, next "
                    + "payment, next instalment, next installment, next repayment, prochaine echeance, date d "
                    + "echeance, "
                    + "proximo pago, proxima cuota, tarehe ya malipo, =due, =due on, proximo vencimiento, "
                    + "proximo vencimento, proximo pagamento, nachste falligkeit, nachste rate am, malipo yajayo"
            ),
            new(
                "rate",
                ListValue.Text,
                "interest rate, rate, annual rate, taux, taux d interet, tasa, tasa de " + "interes, kiwango cha riba"
            ),
            new(
                "duration",
                ListValue.Text,
                "instalment, installment, number of instalments, number of installments, "
                    + "no of instalments, no of installments, term, duration, period, tenor, tenure, month, week, "
                    + "duree, "
                    + "echeance, plazo, cuota, muda"
            ),
            new(
                "amount",
                ListValue.Amount,
                "loan amount, amount, amount lent, amount disbursed, disbursed amount, "
                    + "original amount, original principal, loan size, montant, montant du pret, monto, importe, "
                    + "kiasi, "
                    + "kiasi cha mkopo"
            ),
            new("capital", ListValue.Amount, "principal, capital"),
            new("paid", ListValue.Amount, "=principal paid"),
            new(
                "balance",
                ListValue.Amount,
                "balance, loan balance, outstanding, outstanding balance, solde, saldo, " + "baki, salio"
            ),
            new(
                "member",
                ListValue.Text,
                "member no, member number, member id, member code, membership no, "
                    + "membership number, client no, client id, customer no, customer id, =id, =code, matricule, "
                    + "numero "
                    + "de membre, numero de socio, namba ya mwanachama, nambari ya mwanachama, namba ya uanachama, "
                    + "numero do socio, numero de membro, mitgliedsnummer, borrower no, borrower number"
            ),
            new(
                "phone",
                ListValue.Text,
                "phone, mobile, telephone, tel, cell, msisdn, contact, simu, portable, "
                    + "telefono, celular, telefone, telemovel, telefon, handy, m pesa, mpesa"
            ),
            new(
                "name",
                ListValue.Text,
                "name, full name, member name, borrower name, =member, =borrower, =client, "
                    + "=customer, nom, nombre, nome, jina, majina, =mwanachama, =membre, =socio, =mitglied, "
                    + "client group name"
            ),
        ],
        [
            ["member", "phone", "name"],
            ["amount", "capital"],
            ["principal", "capital", "balance", "total", "paid"],
            ["nextDueOn", "daysLate", "principalLate", "arrears"],
            ["paidOutOn"],
        ],
        "Member number, Loan number, Loan amount, Paid out on, Instalments, Principal owed, Interest owed, Next due "
            + "date",
        RowsMax: 10_000
    )
    {
        Numbers = ["member", "number"],
        Review = LoanColumns.Review,
        ReviewValues = FurtherColumns.Review,
        Readings = LoanColumns.Readings,
        Meanings = LoanColumns.Meanings,
        HeadingOf = LoanColumns.PlainHeadingOf,
    };

    /// <inheritdoc cref="ListedLabels.NotRunning"/>
    public ImportFault? NotRunning(ListRow row) => row.IsShifted ? null : _labels.NotRunning(row);

    /// <returns>The loan, or why the row is not taken.</returns>
    /// <exception cref="StatementException">A date or an amount can mean two things.</exception>
    public (ListedLoan? Loan, ImportFault? Fault) Read(ListRow row)
    {
        if (row.Problem is { } problem)
            return Fault("row", row.Text, problem);
        if ((_labels.FaultOf(row) ?? _terms.FrequencyFault(row)) is { } misfit)
            return (null, misfit);
        var faults = new List<ImportFault>();
        var (capital, balance, total) = (Amount("capital"), Amount("balance"), Amount("total"));
        var (interest, fee, penalty) = (Amount("interest") ?? None, Amount("fee") ?? None, Amount("penalty") ?? None);
        var interestPaid = Amount("interestPaid");
        var penaltiesPaid = Amount("penaltiesPaid");
        // "Principal" is what was lent beside a balance, and what is owed beside the amount.
        var amount = Amount("amount") ?? capital;
        var principal = Amount("principal") ?? (row["amount"].Length > 0 ? capital : null);
        if (principal is null)
            (principal, balance) = (balance, null);
        total ??= balance;
        principal ??= total - interest - fee - penalty ?? amount - Amount("paid");
        var paidOutOn = Day("paidOutOn", "2025-08-15");
        var late = new ListedArrears(DaysLate(), Overdue("principalLate"), Overdue("interestLate"), Overdue("arrears"));
        var nextDueOn = IsGiven(row["nextDueOn"]) || (row.HasColumn("nextDueOn") && late.Column is null)
            ? Day("nextDueOn", "2026-01-15")
            : null;
        // A dash can mean no interest, or the usual one.
        var terms = row["rate"].Length > 0 ? project with { InterestRate = _terms.RateOf(row, faults) } : project;
        if (faults.Count > 0)
            return (null, faults[0]);
        if (amount is not { IsPositive: true } lent)
            return Fault(
                "amount",
                row["amount"],
                $"What was lent is " + $"missing. Write it like {TypedAmount.Example(currency)}."
            );
        if (principal is not { } owed)
            return Fault(
                "principal",
                row["principal"],
                $"What is still owed is missing. " + $"Write it like {TypedAmount.Example(currency)}, or 0."
            );
        if (total is { } sum && sum != owed + interest + fee + penalty)
        {
            var (parts, difference) = (owed + interest + fee + penalty, sum - (owed + interest + fee + penalty));
            return Fault(
                "total",
                $"{sum}",
                $"Principal {owed}, interest {interest}, fees {fee} and penalties "
                    + $"{penalty} are {parts} together, and the total is {sum}: a difference of {difference}. Correct "
                    + "the part that is wrong."
            );
        }
        var schedule = new ListedSchedule(
            row, late, nextDueOn, IsGiven(row["endsOn"]) ? Day("endsOn", "2026-08-15") : null,
            Count(row, "duration", faults), Count(row, "left", faults),
            _terms.IsOtherFrequency(row.HeadingOf("instalment")) ? null : Amount("instalment"));
        if (faults.Count > 0)
            return (null, faults[0]);
        var (loan, fault) = schedule.Complete(new ListedLoan(
            MemberList.Given(row, "number"), lent, Duration: 0, terms, paidOutOn!.Value,
            new LoanOpening(on, owed, interest, fee, penalty, NextDueOn: on, Instalments: 0))
        {
            HasEnd = schedule.EndsOn is not null,
            LacksInterest = row["interest"].Length == 0 && total is null,
            InterestPaid = interestPaid,
            PenaltiesPaid = penaltiesPaid,
        });
        if (loan is not null && _terms.IsOtherTerm(row, loan.Duration))
            fault = ListedSchedule.OtherLength(Cell.Of(row, "term"), loan.Duration);
        fault ??= loan?.Opening.NextDueOn > on ? _labels.CalledLate(row) : null;
        return (fault is null ? loan : null, fault);

        // Mifos leaves the cell empty if nothing is overdue.
        Money? Overdue(string column) => row.HasColumn(column) ? Amount(column) ?? None : null;

        int? DaysLate()
        {
            var days = _terms.DaysIn(row["daysLate"]);
            if (days is null && IsGiven(row["daysLate"]))
                faults.Add(ListedPlan.OtherDueDate(Cell.Of(row, "daysLate")));
            return days;
        }

        Money? Amount(string column)
        {
            if (!IsGiven(row[column]))
                return null;
            if (row.TryAmount(column, out var read) && read.Currency == currency
                && !(read.IsNegative && column is ("interestPaid" or "penaltiesPaid")))
                return read;
            faults.Add(
                Cell.Of(row, column).FractionFault ?? ImportFault.Invalid(
                    column,
                    row[column],
                    $"{TypedText.Quoted(row[column])} is not an amount "
                        + $"in {currency.Code}. Write it like {TypedAmount.Example(currency)}."
                )
            );
            return null;
        }

        DateOnly? Day(string column, string example)
        {
            if (row.TryDay(column, out var day) && Actors.Common.Calendar.IsBusinessDate(day))
                return day;
            faults.Add(
                ImportFault.Invalid(
                    column,
                    row[column],
                    row[column].Length == 0
                        ? $"A date is missing. Write " + $"it like {example}."
                        : $"{TypedText.Quoted(row[column])} is not a date. Write it like {example}."
                )
            );
            return null;
        }
    }

    private int? Count(ListRow row, string column, List<ImportFault> faults) =>
        IsGiven(row[column]) ? _terms.CountOf(row, column, faults) : null;

    private Money None => Money.Zero(currency);

    /// <summary>False for an empty cell and a dash. "n/a" and "?" can hide a debt, so they must be read.</summary>
    public static bool IsGiven(string cell) => !TypedText.Visible(cell).All(c =>
        char.IsWhiteSpace(c) || c is '.' or '_' or '/' or '=' or '\u2212'
        || char.GetUnicodeCategory(c) is UnicodeCategory.DashPunctuation or UnicodeCategory.CurrencySymbol);

    private static (ListedLoan?, ImportFault?) Fault(string field, string value, string message) =>
        (null, ImportFault.Invalid(field, value, message));

    private const string Others =
        "amount paid, total paid, paid to date, repaid, instalment amount, installment amount, monthly instalment, "
        + "monthly installment, monthly payment, weekly payment, maturity date, end date, last due date, final date, "
        + "days late, days in arrears, days overdue, arrears, overdue, par, guarantor, collateral, security, purpose, "
        + "officer, agent, village, group, branch, status, remark, comment, note, signature, savings, share, product, "
        + "last payment, last payment date, =no, =nr, =s no, =sno, =sn, =serial, date of birth, national id, id no, "
        + "id number";
}
