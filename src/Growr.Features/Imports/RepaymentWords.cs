using System.Collections.Frozen;
using Growr.Actors.Statements;
using Growr.Features.Accounts;

namespace Growr.Features.Imports;

/// <summary>Finds the cells that can say that a row is not a repayment which has come.</summary>
internal static class RepaymentWords
{
    /// <summary>A status and a type must say that it is one. Other columns must only not deny it.</summary>
    public static IEnumerable<Cell> DoubtsIn(ListRow row, IEnumerable<Cell> remarks, Currency currency)
    {
        if (!WordsOf(row["status"]).All(Paid.Contains))
            yield return Cell.Of(row, "status");
        if (WordsOf(row["type"]) is [_, ..] type && (!type.Any(OfLoans.Contains) || type.Any(Against.Contains)))
            yield return Cell.Of(row, "type");
        foreach (var cell in remarks)
            if (WordsOf(cell.Value).Any(Against.Contains) || IsOtherCurrency(cell.Value))
                yield return cell;

        bool IsOtherCurrency(string cell) => CurrencyNames.In(cell, currency) is { } named && named != currency;
    }

    private static string[] WordsOf(string cell) => MemberImports.Words(cell);

    private static readonly FrozenSet<string> Paid = Set(
        """
        deducted paid recovered remitted received posted processed completed complete success successful done ok yes
        active fully in full retenu retenue paye payee effectue oui actif descontado pagado cobrado si activo pago sim
        bezahlt ja imekatwa imelipwa amelipa ndiyo
        """);

    private static readonly FrozenSet<string> OfLoans = Set(
        """
        loan loans repayment repayments instalment installment principal interest pret remboursement echeance prestamo
        cuota emprestimo prestacao darlehen tilgung mkopo mikopo marejesho
        """);

    private static readonly FrozenSet<string> Against = Set(
        """
        not unpaid undeducted unrecovered insufficient failed rejected declined reversed reversal returned bounced
        cancelled canceled void stopped suspended skipped deferred pending hold refund refunded disbursement
        share shares saving savings deposit deposits contribution contributions welfare benevolent insurance dividend
        dividends non impaye rejete annule attente epargne parts cotisation assurance impagado rechazado anulado
        pendiente ahorro ahorros aporte aportes acciones seguro nao poupanca nicht haijakatwa haikukatwa hajakatwa
        haijalipwa hajalipa imekataliwa hisa akiba mchango michango bima
        """);

    private static FrozenSet<string> Set(string words) =>
        words.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).ToFrozenSet();
}
