using System.Text.Json.Serialization;

namespace Growr.Features.Accounts.Delivery;

/// <summary>How a code reaches a person.</summary>
[JsonConverter(typeof(CodeEnumConverter<Channel>))]
internal enum Channel
{
    /// <summary>By e-mail.</summary>
    Email,

    /// <summary>By text message.</summary>
    Sms,
}
