using Microsoft.AspNetCore.Http;

namespace Growr.Web.Ussd.Gateways;

/// <summary>Hollatags in Nigeria: a query or a form with the last answer, answered by JSON.</summary>
internal sealed class Hollatags : IUssdGateway
{
    public string Name => "hollatags";

    public int LengthMax => 160;

    public Dialled? Read(HttpRequest request, ReadOnlyMemory<byte> body)
    {
        // Its reference names query parameters, while the example there sends them as a form.
        var fields = body.IsEmpty ? GatewayFields.OfQuery(request.QueryString.Value) : GatewayFields.OfForm(body);
        if (
            StepOf(fields["session_operation"]) is not { } step
            || fields.Session("session_id") is not { } session
            || fields.Phone("session_msisdn", "NG") is not { } phone
        )
            return null;
        // LIMIT: if it repeats a request, the menu takes that key twice. That cannot post or sign anything.
        return new Dialled(session, phone, step, step == DialStep.Answer ? fields["session_msg"] : "");
    }

    public Task WriteAsync(HttpResponse response, Dialled dialled, Screen screen)
    {
        var isLast = screen.IsLast || dialled.Step == DialStep.End;
        var answer = new
        {
            session_operation = isLast ? "end" : "continue",
            session_type = isLast ? ShowAndEnd : AskForInput,
            session_id = dialled.Session,
            session_msg = screen.Text,
        };
        return GatewayAnswer.JsonAsync(response, answer);
    }

    private static DialStep? StepOf(string operation) =>
        operation.ToLowerInvariant() switch
        {
            "begin" => DialStep.Begin,
            "continue" => DialStep.Answer,
            "end" => DialStep.End,
            _ => null,
        };

    private const int AskForInput = 1;
    private const int ShowAndEnd = 4;
}
