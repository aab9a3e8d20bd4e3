using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Growr.Actors.Statements;

/// <summary>Words by which providers say whether a payment was completed, in the languages of statements.</summary>
internal static partial class PaymentStatus
{
    /// <summary>Whether it counts; null for words that are not known.</summary>
    public static bool? IsCompleted(string status)
    {
        var words = Headings.Words(status);
        if (words.Length == 0)
            return true; // only what went wrong is marked
        if (words.Any(Open.Contains))
            return false;
        return words.Any(Done.Contains) ? true : null;
    }

    /// <summary>The words by which a free text calls a payment pending; null if it has none.</summary>
    public static string? PendingIn(string text) => Pending().Match(text) is { Success: true } mark ? mark.Value : null;

    [GeneratedRegex(
        @"\b(?:pending|uncleared|unposted|unconfirmed|on hold|in progress|not (?:yet )?(?:cleared|posted|booked)"
            + @"|awaiting (?:clear|approv|authori|confirm|settle)\w+|en attente|en cours de traitement|pendientes?"
            + @"|en proceso|pendentes?|vorgemerkte?|inasubiri|haijakamilika)\b|(?<=^|[(\[])processing(?=$|[)\]:])",
        RegexOptions.IgnoreCase)]
    private static partial Regex Pending();

    private static readonly FrozenSet<string> Done = Set(
        """
        completed complete success successful succeeded succes ok done processed settled posted booked book paid
        approved confirmed final executed cleared ts finished
        reussi reussie effectue effectuee valide validee termine terminee confirme confirmee traite execute comptabilise
        completado completada exitoso exitosa exito realizado realizada aprobado aprobada procesado procesada pagado
        pagada liquidado ejecutado confirmado confirmada
        concluido concluida sucesso efetuado efetuada aprovado aprovada pago paga processado processada
        gebucht erfolgreich abgeschlossen ausgefuhrt ausgefuehrt
        imekamilika umekamilika limekamilika kamili imefanikiwa umefanikiwa limefanikiwa imethibitishwa
        """
    );

    private static readonly FrozenSet<string> Open = Set(
        """
        not un failed fail failure unsuccessful incomplete declined reversed reversal cancelled canceled pending
        rejected expired timeout timed initiated submitted processing progress error void voided
        returned refunded refused aborted authorised authorized hold held unpaid tf ta tip pdng info futr
        echec echoue echouee annule annulee rejete rejetee refuse refusee attente cours expire expiree
        fallido fallida fallo rechazado rechazada cancelado cancelada pendiente anulado anulada revertido revertida
        devuelto devuelta proceso
        falhou falhado falhada falha recusado recusada rejeitado rejeitada pendente estornado estornada anulada
        revertida devolvido
        fehlgeschlagen abgelehnt storniert vorgemerkt offen ausstehend abgebrochen
        imeshindikana umeshindikana haikufanikiwa imekataliwa imefutwa imerudishwa inasubiri inashughulikiwa
        haijakamilika
        """
    );

    private static FrozenSet<string> Set(string words) =>
        words.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).SelectMany(Headings.Words).ToFrozenSet();
}
