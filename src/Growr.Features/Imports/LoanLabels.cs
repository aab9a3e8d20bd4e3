using Growr.Actors.Statements;

namespace Growr.Features.Imports;

/// <summary>What the words of a cell say about the state or the type of a loan.</summary>
internal enum LoanLabel
{
    Unknown,
    Filler,
    No,
    Running,
    Late,

    /// <summary>It was declined, written off or never paid out. These words count inside any remark.</summary>
    NoDebt,

    /// <summary>These words are common in remarks, so they count only if the cell says nothing else.</summary>
    Ended,
    Flat,
    Declining,
    EqualInstalments,
    EqualPrincipal,
    Bullet,
}

/// <summary>The states and types of loans, in English, French, Spanish, Portuguese, German and Swahili.</summary>
internal static class LoanLabels
{
    public static HashSet<LoanLabel> In(string text, Currency currency) =>
        [.. Known.In(text, currency).Where(label => label != LoanLabel.Filler)];

    private static readonly Vocabulary<LoanLabel> Known = new(
        [
            (LoanLabel.Filler,
                "loan, is, in, on, by, client, date, day, rate, interest, method, balance, payment, repayment, "
                + "en, em, de, pret, taux, prestamo, tasa, mkopo"),
            (LoanLabel.No, "no, not, n, false, none, nil, n a, non, nao, nein, hapana"),
            (LoanLabel.Running,
                "active, open, current, running, ongoing, live, disbursed, released, issued, performing, normal, ok, "
                + "good, good standing, up to date, on time, on track, on schedule, due, due today, outstanding, "
                + "unpaid, partly paid, partially paid, paying, repaying, restructured, rescheduled, actif, en cours, "
                + "sain, a jour, decaisse, activo, vigente, al dia, desembolsado, ativo, em dia, aktiv, laufend, hai, "
                + "unaendelea"),
            (LoanLabel.Late,
                "late, arrears, overdue, past due, past maturity, missed, delinquent, default, defaulted, defaulter, "
                + "bad standing, non performing, npl, watch, substandard, sub standard, doubtful, loss, retard, "
                + "souffrance, douteux, mora, vencido, atrasado, atraso, uberfallig, umechelewa"),
            (LoanLabel.NoDebt,
                "declined, rejected, denied, written off, writtenoff, write off, writeoff, charged off, not taken up, "
                + "undisbursed, not disbursed, not yet disbursed, not paid out, pending disbursement, "
                + "awaiting disbursement, waiting for disbursal, pending approval, awaiting approval, pending review, "
                + "rejete, radie, passe en perte, non decaisse, rechazado, castigado, rejeitado, recusado, abgelehnt, "
                + "abgeschrieben, umekataliwa, umefutwa"),
            (LoanLabel.Ended,
                "closed, cancelled, canceled, withdrawn, fully paid, fully repaid, paid off, paid in full, cleared, "
                + "settled, obligations met, draft, refuse, annule, cloture, cancelado, cerrado, anulado, liquidado, "
                + "encerrado, quitado, storniert, umefungwa"),
            (LoanLabel.Flat, "flat, straight line, forfaitaire, plana"),
            (LoanLabel.Declining,
                "declining, reducing, diminishing, amortized, amortised, degressif, sobre saldo, decrescente"),
            (LoanLabel.EqualInstalments, "equal instalment, equal installment, annuity, annuite, cuota fija"),
            (LoanLabel.EqualPrincipal, "equal principal, capital constant, capital constante"),
            (LoanLabel.Bullet, "bullet, interest only, lump sum, in fine"),
        ],
        LoanLabel.Filler,
        LoanLabel.Unknown);
}
