using System.Globalization;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Ussd.Gateways;

/// <summary>Hubtel in Ghana: JSON with the last answer, by Programmable Services or the older USSD API.</summary>
internal sealed class Hubtel : IUssdGateway
{
    public string Name => "hubtel";

    public int LengthMax => 182;

    public Dialled? Read(HttpRequest request, ReadOnlyMemory<byte> body)
    {
        var fields = GatewayFields.OfJson(body);
        if (
            StepOf(fields["Type"]) is not { } step
            || !IsFromPhoneNetwork(fields)
            || fields.Session("SessionId") is not { } session
            || fields.Phone("Mobile", "GH") is not { } phone
        )
            return null;
        if (char.IsAsciiLetterUpper(fields["Type"][0]) && fields["Platform"].Length == 0)
            request.HttpContext.Items[OlderApi] = OlderApi;
        var isCounted = int.TryParse(fields["Sequence"], NumberStyles.None, CultureInfo.InvariantCulture, out var at);
        // The message of the first request is the code that was dialled.
        return new Dialled(session, phone, step, step == DialStep.Answer ? fields["Message"] : "")
        {
            Sequence = isCounted ? at : null,
        };
    }

    public Task WriteAsync(HttpResponse response, Dialled dialled, Screen screen)
    {
        var isLast = screen.IsLast || dialled.Step == DialStep.End;
        var type = isLast ? "Release" : "Response";
        // Programmable Services end the dialogue when one of these is missing, or the type has a capital.
        var answer = new
        {
            SessionId = dialled.Session,
            Type = response.HttpContext.Items.ContainsKey(OlderApi) ? type : type.ToLowerInvariant(),
            Message = screen.Text,
            Label = screen.Text.Split('\n')[0],
            DataType = isLast ? "display" : "input",
            FieldType = "text",
        };
        return GatewayAnswer.JsonAsync(response, answer);
    }

    private static DialStep? StepOf(string type) =>
        type.ToLowerInvariant() switch
        {
            "initiation" => DialStep.Begin,
            "response" => DialStep.Answer,
            "release" or "timeout" => DialStep.End,
            _ => null,
        };

    /// <summary>Hubtel's app, shop and tills call the same address, but no network vouches for the number.</summary>
    private static bool IsFromPhoneNetwork(GatewayFields fields) =>
        fields["Platform"].ToUpperInvariant() is "" or "USSD"
        && !fields["Operator"].StartsWith("Hubtel", StringComparison.OrdinalIgnoreCase)
        && !fields["Operator"].EndsWith("POS", StringComparison.OrdinalIgnoreCase);

    /// <summary>Marks a request of the older API, which writes types with a capital and names no platform.</summary>
    private static readonly object OlderApi = new();
}
