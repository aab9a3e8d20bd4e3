using Microsoft.AspNetCore.Http;

namespace Growr.Web.Ussd.Gateways;

/// <summary>Africa's Talking: a form with all answers so far, answered by text that begins with CON or END.</summary>
internal sealed class AfricasTalking : IUssdGateway
{
    public string Name => "africastalking";

    // Safaricom divides a longer screen by itself; other networks take 182.
    public int LengthMax => 160;

    public Dialled? Read(HttpRequest request, ReadOnlyMemory<byte> body)
    {
        var fields = GatewayFields.OfForm(body);
        if (fields.Session("sessionId") is not { } session || fields.Phone("phoneNumber", null) is not { } phone)
            return null;
        // Only the end event has a status. It repeats all answers, PINs too, and those are left unread.
        return fields["status"].Length > 0
            ? new Dialled(session, phone, DialStep.End, "")
            : new Dialled(session, phone, DialStep.Path, fields["text"]);
    }

    public Task WriteAsync(HttpResponse response, Dialled dialled, Screen screen) =>
        GatewayAnswer.TextAsync(
            response,
            (screen.IsLast || dialled.Step == DialStep.End ? "END " : "CON ") + screen.Text
        );
}
