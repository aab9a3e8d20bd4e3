using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.WebUtilities;

namespace Growr.Web.Ussd.Gateways;

/// <summary>
/// The fields of a gateway's request, by names in any case. A request that cannot be read, or has a field twice,
/// has no fields.
/// </summary>
internal sealed class GatewayFields
{
    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Empty for a field that is missing.</summary>
    public string this[string name] => _values.GetValueOrDefault(name, "");

    public static GatewayFields OfForm(ReadOnlyMemory<byte> body) => OfQuery(Encoding.UTF8.GetString(body.Span));

    public static GatewayFields OfQuery(string? query)
    {
        var fields = new GatewayFields();
        foreach (var (name, values) in QueryHelpers.ParseQuery(query))
        {
            if (values.Count > 1 || !fields._values.TryAdd(name, values.ToString()))
                return new GatewayFields();
        }
        return fields;
    }

    /// <summary>Strings and numbers are both read as text, since gateways send either.</summary>
    public static GatewayFields OfJson(ReadOnlyMemory<byte> body)
    {
        var fields = new GatewayFields();
        try
        {
            using var document = JsonDocument.Parse(body);
            foreach (var property in document.RootElement.EnumerateObject())
            {
                var isText = property.Value.ValueKind is JsonValueKind.String or JsonValueKind.Number;
                if (!fields._values.TryAdd(property.Name, isText ? property.Value.ToString() : ""))
                    return new GatewayFields();
            }
            return fields;
        }
        // The second is thrown for a root that is not an object, and for text that is not Unicode.
        catch (Exception fault) when (fault is JsonException or InvalidOperationException)
        {
            return new GatewayFields();
        }
    }

    /// <summary>The session ID in a field; null if it is empty or too long.</summary>
    public string? Session(string name) => this[name] is { Length: > 0 and <= SessionLengthMax } id ? id : null;

    /// <summary>The number in a field in E.164 form, or null. One that begins with 0 is of the given country.</summary>
    public string? Phone(string name, string? country)
    {
        // A plus that was not escaped in a form arrives as a space.
        var text = this[name].Trim();
        return text.Length == 0 ? null : Contact.Phone(text[0] is '+' or '0' ? text : $"+{text}", country)?.Value;
    }

    private const int SessionLengthMax = 200;
}
