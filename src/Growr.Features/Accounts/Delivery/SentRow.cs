using System.Text.Json.Serialization;

namespace Growr.Features.Accounts.Delivery;

/// <summary>That a message went to a borrower, or did not. Its text is not kept: most have a code.</summary>
internal sealed class SentRow
{
    public static readonly TimeSpan Kept = TimeSpan.FromDays(90);

    /// <summary>The same for each try of one message.</summary>
    public required string Id { get; init; }

    public required string TenantId { get; init; }
    public required string UserId { get; init; }
    public required MessageKind Kind { get; init; }
    public DateTimeOffset At { get; set; }
    public bool IsTaken { get; set; }

    /// <summary>Null for one.</summary>
    public int? Parts { get; set; }

    /// <summary>Why the last try failed. It does not count once a try was taken.</summary>
    public MessageProblem? Problem { get; set; }

    /// <summary>The ID that its <see cref="DeliveryReportRow"/> has, or will have.</summary>
    public string? ReportId { get; set; }

    /// <summary>Notes a try. Messages to others than borrowers are not noted.</summary>
    public static Sql Noting(string user, string message, MessageKind kind, DateTimeOffset at,
        MessageProblem? problem, string? gatewayId, int parts) => new("""
        INSERT INTO sent_messages ("Id", "TenantId", "UserId", "Kind", "At", "IsTaken", "Parts", "Problem", "ReportId")
        SELECT @p1, "TenantId", "Id", @p3, @p4, @p5, @p6, NULLIF(@p7, ''), NULLIF(@p8, '') FROM users
        WHERE "Id" = @p2 AND "Type" = 'BORROWER' AND "Status" <> 'ERASED'
        ON CONFLICT ("Id") DO UPDATE SET "At" = @p4, "IsTaken" = sent_messages."IsTaken" OR @p5, "Parts" = @p6,
            "Problem" = excluded."Problem", "ReportId" = COALESCE(excluded."ReportId", sent_messages."ReportId")
        """, $"{user}/{message}", user, $"{kind}", at.ToUnixTimeMilliseconds(), problem is null, parts, $"{problem}",
        gatewayId is null ? "" : DeliveryReportRow.IdOf(gatewayId));
}

/// <summary>What a message to a borrower was for.</summary>
[JsonConverter(typeof(CodeEnumConverter<MessageKind>))]
public enum MessageKind
{
    /// <summary>A code to register with, or to choose a new PIN.</summary>
    CodeToComeIn,

    /// <summary>A code that confirms a payment, a delivery, an application or a credential.</summary>
    CodeToConfirm,

    /// <summary>News about the account or a loan, such as a receipt.</summary>
    News,

    /// <summary>A reminder of an instalment.</summary>
    Reminder,

    /// <summary>That a credential was added to the borrower's record.</summary>
    NewCredential,

    /// <summary>News for a guarantor.</summary>
    Guarantee,
}
