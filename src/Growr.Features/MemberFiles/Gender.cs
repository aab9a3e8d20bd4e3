using System.Text.Json.Serialization;

namespace Growr.Features.MemberFiles;

/// <summary>The gender that a member has stated.</summary>
[JsonConverter(typeof(CodeEnumConverter<Gender>))]
public enum Gender
{
    /// <summary>A woman.</summary>
    Female,

    /// <summary>A man.</summary>
    Male,

    /// <summary>Another one.</summary>
    Other,
}
