using System.Text.Json.Serialization;

namespace Growr.Features.Registers;

/// <summary>What a list of people is sorted by.</summary>
[JsonConverter(typeof(CodeEnumConverter<MemberOrder>))]
internal enum MemberOrder
{
    /// <summary>When the account was made.</summary>
    Came,

    /// <summary>Name of the person.</summary>
    Name,
}
