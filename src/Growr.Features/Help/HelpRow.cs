using System.Text.Json.Serialization;

namespace Growr.Features.Help;

/// <summary>A borrower's wish to be called. It has no words of theirs, so nothing in it is sealed.</summary>
internal sealed class HelpRow
{
    public required string Id { get; init; }
    public required string TenantId { get; init; }
    public required string UserId { get; init; }
    public required HelpKind Kind { get; init; }
    public required DateTimeOffset AskedAt { get; init; }
    public DateTimeOffset? AnsweredAt { get; set; }
}

/// <summary>Why a borrower wants to be called.</summary>
[JsonConverter(typeof(CodeEnumConverter<HelpKind>))]
internal enum HelpKind
{
    /// <summary>The borrower has a question.</summary>
    Question,

    /// <summary>The borrower cannot pay on time.</summary>
    CannotPay,

    /// <summary>The borrower has a complaint. Only admins see it, because it may be about the agent.</summary>
    Complaint,

    /// <summary>The borrower wants a copy of their data.</summary>
    CopyOfData,
}
