using System.Text.RegularExpressions;
using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>The words of lists of loans, in English, French, Spanish, Portuguese, German and Swahili.</summary>
internal static partial class LoanWords
{
    /// <summary>All that a heading or a cell says.</summary>
    public static LoanWord In(string text, Currency currency) => In(text, currency, Known);

    /// <summary>The same with the words that only <see cref="FurtherColumns"/> goes by.</summary>
    public static LoanWord WithRareOnes(string text, Currency currency) => In(text, currency, Wider);

    public static bool HasAny(this LoanWord words, LoanWord some) => (words & some) != 0;

    public static bool HasOnly(this LoanWord words, LoanWord some) => (words & ~some) == 0;

    private static LoanWord In(string text, Currency currency, Vocabulary<LoanWord> vocabulary) => vocabulary
        .In(FrenchOwed().Replace(Spelled(text), " owed "), currency)
        .Aggregate(LoanWord.None, (all, word) => all | word);

    private static string Spelled(string text) =>
        text.Replace("%", " percent ", StringComparison.Ordinal).Replace("#", " no ", StringComparison.Ordinal);

    // Without its accent, "dû" differs from the "du" of "montant du prêt" only in that no word follows.
    [GeneratedRegex(@"\b(?:dûs?|dus)\b|\bdu\b(?!\s+\p{L})", RegexOptions.IgnoreCase)]
    private static partial Regex FrenchOwed();

    private static readonly Vocabulary<LoanWord> Known = new(Usual, LoanWord.Number, LoanWord.Unknown);
    private static readonly Vocabulary<LoanWord> Wider = new([.. Usual, .. Rare], LoanWord.Number, LoanWord.Unknown);

    // APR, TEA and TEG are left out: they include fees or compound interest, so they are not the rate of a loan.
    private static (LoanWord, string)[] Rare =>
        [
            (LoanWord.None, "other, autre, otro, outro, sonstige, nyingine, fixed, regular, equal, scheduled, fija"),
            (LoanWord.Instalments, "emi, ewi, monatsrate, monatliche rate, ratenhohe, ratenbetrag, traite, rejesho"),
            (LoanWord.Month, "emi, monatsrate, monatliche rate"),
            (LoanWord.Week, "ewi"),
            (LoanWord.Payment, "deduction, retenue, descuento, desconto, makato"),
            (LoanWord.Penalty,
                "late payment penalty, late payment charge, late payment interest, penal interest, penal charge, "
                + "default interest, default charge, interet moratoire, interes moratorio, intereses moratorio, "
                + "juro moratorio, interes punitorio, penalidad, faini ya kuchelewa"),
            (LoanWord.Fee, "insurance due, insurance owed, insurance outstanding, cargo, gharama, kosten, despesa"),
            (LoanWord.Owed,
                "receivable, debt, payoff, pay off, insurance due, insurance owed, insurance outstanding, a recevoir, "
                + "dette, por cobrar, deuda, a receber, divida, gesamtschuld"),
            (LoanWord.Total, "payoff, pay off, gesamtschuld"),
            (LoanWord.Interest | LoanWord.Rate, "roi, tna, tin, tan, sollzins"),
        ];

    private static (LoanWord, string)[] Usual =>
        [
            (LoanWord.None,
                "of, the, a, as, at, on, in, for, to, and, is, as per, so far, to date, up to date, today, now, "
                + "still, this loan, current, closing, new, actual, accrued, approved, account, member, client, "
                + "customer, borrower, ledger, book, system, nominal, applicable, agreed, x, carried forward, c f, "
                + "cf, c fwd, c d, month end, end of month, year end, end of year, end of period, as at date, de, d, "
                + "du, des, la, le, l, au, en, et, del, el, al, y, do, da, em, e, der, am, zum, und, ya, wa, cha, "
                + "za, na, actuel, cloture, nouveau, courus, accorde, a ce jour, cierre, a la fecha, devengado, "
                + "aprobado, atual, aktuell, aktuelle, aktueller, endsaldo, sasa, leo, kufunga, january, february, "
                + "march, april, may, june, july, august, september, october, november, december, jan, feb, mar, "
                + "apr, jun, jul, aug, sep, sept, oct, nov, dec, st, nd, rd, th, janvier, fevrier, avril, mai, juin, "
                + "juillet, aout, septembre, octobre, novembre, decembre, enero, febrero, marzo, abril, mayo, junio, "
                + "julio, agosto, septiembre, octubre, noviembre, diciembre"),
            (LoanWord.Unknown, "00, 000, 1000"),
            (LoanWord.Principal,
                "principal, principle, princ, capital, kapital, restkapital, restschuld, mtaji, capital pago, "
                + "principal pago"),
            (LoanWord.Interest,
                "interest, int, interet, interes, intereses, juro, zins, zinsen, zinssatz, monatszins, jahreszins, "
                + "riba"),
            (LoanWord.Fee,
                "fee, charge, frais, commission, comision, comisiones, gasto, comissao, comissoes, tarifa, "
                + "encargo, gebuhr, gebuhren, ada, frais d ouverture, comision de apertura, comision por apertura, "
                + "taxa de abertura, comissao de abertura, bearbeitungsgebuhr, abschlussgebuhr"),
            (LoanWord.Penalty,
                "penalty, penalties, fine, late fee, late charge, late payment fee, late interest, penalty fee, "
                + "penalty charge, penalty interest, penalite, penalite de retard, frais de retard, "
                + "interet de retard, mora, multa, recargo, penalizacion, interes de mora, intereses de mora, "
                + "juro de mora, strafe, mahngebuhr, mahngebuhren, verzugszinsen, faini, adhabu"),
            (LoanWord.Amount,
                "amount, amt, sum, value, size, montant, monto, importe, valor, montante, betrag, summe, "
                + "darlehensbetrag, kreditbetrag, darlehenssumme, kreditsumme, kiasi"),
            (LoanWord.Loan,
                "loan, credit, contract, pret, prestamo, credito, emprestimo, darlehen, kredit, darlehensbetrag, "
                + "kreditbetrag, darlehenssumme, kreditsumme, mkopo"),
            (LoanWord.Total, "total, totale, gesamt, jumla, total arrears and balance"),
            (LoanWord.Owed,
                "outstanding, o s, os, owed, owing, balance, bal, left, remaining, unpaid, not paid, not yet paid, "
                + "pending, total arrears and balance, solde, restant, restante, reste, impaye, saldo, pendiente, "
                + "adeudado, devedor, em divida, em aberto, pendente, offen, offene, offener, ausstehend, "
                + "ausstehende, rest, restkapital, restschuld, restlaufzeit, endsaldo, salio, baki, deni, iliyobaki, "
                + "uliobaki, zilizobaki, kilichobaki"),
            (LoanWord.Due,
                "due, payable, to pay, to be paid, a payer, por pagar, a pagar, devido, fallig, fallige, "
                + "inayodaiwa"),
            (LoanWord.Late,
                "arrears, overdue, late, past due, retard, arriere, echu, vencido, atrasado, en mora, atraso, "
                + "ruckstand, uberfallig, malimbikizo"),
            (LoanWord.Lent,
                "lent, loaned, borrowed, disbursed, disbursement, paid out, payout, issued, given, granted, "
                + "advanced, released, taken, original, initial, octroye, decaisse, debloque, emprunte, prete, "
                + "inicial, desembolsado, prestado, otorgado, concedido, emprestado, ausgezahlt, ursprunglich, "
                + "uliotolewa, kilichotolewa, kilichokopwa"),
            (LoanWord.Paid,
                "paid, repaid, collected, received, recovered, settled, cleared, paye, payee, rembourse, encaisse, "
                + "recouvre, pagado, pagada, abonado, cobrado, amortizado, reembolsado, capital pago, "
                + "principal pago, paga, bezahlt, bezahlte, bezahltes, gezahlt, gezahlte, getilgt, getilgtes, "
                + "iliyolipwa, uliolipwa, kilicholipwa, zilizolipwa, yaliyolipwa, imelipwa"),
            (LoanWord.Payment,
                "payment, repayment, paiement, remboursement, versement, pago, abono, pagamento, tilgung, zahlung, "
                + "malipo, marejesho"),
            (LoanWord.Forgiven,
                "waived, waiver, written off, write off, forgiven, cancelled, discounted, annule, remis, radie, "
                + "condonado, condonada, castigado, perdoado, erlassen, erlassene, abgeschrieben, iliyosamehewa, "
                + "iliyofutwa"),
            (LoanWord.Earlier,
                "opening, brought forward, b f, bf, b fwd, b d, previous, prior, beginning, starting, old, first, "
                + "last, ouverture, precedent, anterieur, report, reporte, ancien, premiere, derniere, apertura, "
                + "anterior, primer, primera, ultimo, ultima, abertura, primeiro, anfangssaldo, vortrag, "
                + "saldovortrag, vormonat, erste, letzte, awali, mwanzo, kuanzia, kufungua, kwanza, uliopita"),
            (LoanWord.Final, "final, finale, ending, maturity, mwisho"),
            (LoanWord.Upfront,
                "processing, application, appraisal, origination, insurance, registration, admin, administration, "
                + "management, upfront, dossier, assurance, frais d ouverture, tramitacion, seguro, "
                + "comision de apertura, comision por apertura, taxa de abertura, comissao de abertura, "
                + "bearbeitungsgebuhr, abschlussgebuhr, maombi, usindikaji, bima"),
            (LoanWord.Other,
                "saving, share, deposit, guarantor, guaranteed, collateral, security, officer, agent, kin, grace, "
                + "tolerance, applied, requested, expected, planned, exchange, epargne, garant, differe, demande, "
                + "ahorro, fiador, gracia, solicitado, poupanca, carencia, burge, beantragt, akiba, hisa, mdhamini"),
            (LoanWord.Kind, "type, method, tipo, aina"),
            (LoanWord.Frequency | LoanWord.Payment,
                "repayment cycle, payment cycle, repayment interval, payment interval, repaid every, repay every"),
            (LoanWord.Day | LoanWord.Late, "dpd, dia de mora, dia mora, verzugstage, siku za kuchelewa"),
            // Loandisk calls "pending due" what is due so far and unpaid.
            (LoanWord.Late | LoanWord.Due,
                "pending due, pending principal due, pending interest due, pending fee due, pending penalty due"),
            (LoanWord.Principal, "pending principal due"),
            (LoanWord.Interest, "pending interest due"),
            (LoanWord.Fee, "pending fee due"),
            (LoanWord.Penalty, "pending penalty due"),
            (LoanWord.Date, "date, fecha, data, datum, auszahlungsdatum, falligkeit, tarehe"),
            (LoanWord.Next, "next, prochain, prochaine, proximo, proxima, nachste, ijayo, yajayo"),
            (LoanWord.Rate, "rate, taux, tasa, taxa, zinssatz, monatszins, jahreszins, kiwango"),
            (LoanWord.Percent, "percent, per cent, percentage, pct, asilimia"),
            (LoanWord.Flat, "flat, forfaitaire, plana"),
            (LoanWord.Declining, "declining, reducing, declining balance, reducing balance, degressif, sobre saldo"),
            (LoanWord.Instalments,
                "instalment, installment, inst, echeance, mensualite, cuota, parcela, prestacao, prestacoes, "
                + "raten, awamu"),
            (LoanWord.Term,
                "term, duration, period, tenor, tenure, duree, periode, plazo, periodo, prazo, laufzeit, "
                + "restlaufzeit, muda, kipindi"),
            (LoanWord.Count, "number, no, nr, n, num, count, nombre, nb, numero, anzahl, idadi"),
            (LoanWord.Frequency,
                "frequency, unit, basis, frequence, periodicite, frecuencia, periodicidad, frequencia, "
                + "periodicidade, zahlweise"),
            (LoanWord.Each,
                "per, each, every, par, por, ao, pro, kwa, kila, daily, weekly, biweekly, bi weekly, fortnightly, "
                + "monthly, quarterly, yearly, annual, annually, hebdomadaire, mensuel, mensuelle, annuel, semanal, "
                + "mensual, mensal, anual, wochentlich, monatlich, jahrlich"),
            (LoanWord.Day, "day, daily, jour, journalier, dia, diario, diaria, tag, tage, tagen, taglich, siku"),
            (LoanWord.Week,
                "week, weekly, wk, wks, w, p w, pw, semaine, hebdomadaire, semana, semanal, woche, wochen, "
                + "wochentlich, wiki"),
            (LoanWord.Fortnight, "fortnight, fortnightly, biweekly, bi weekly"),
            (LoanWord.Month,
                "month, monthly, mth, mnth, mo, mos, m, p m, pm, mois, mensuel, mensuelle, mes, meses, mensual, "
                + "mensal, a m, monat, monate, monaten, monatlich, monatlicher, monatszins, mwezi, miezi, mensualite"),
            (LoanWord.Quarter, "quarter, quarterly, trimestre, trimestriel, trimestral, quartal"),
            (LoanWord.Year,
                "year, yearly, yr, yrs, annual, annually, annum, p a, pa, an, ans, annee, annuel, annuelle, ano, "
                + "anual, a a, jahr, jahre, jahren, jahrlich, jahrlicher, jahreszins, mwaka, miaka"),
        ];
}
