using System.Text.Json.Serialization;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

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

    /// <summary>Notes a try as part of a unit of work. Messages to others than borrowers are not noted.</summary>
    public static async Task NoteAsync(
        AccountsDb db, string user, string message, MessageKind kind, DateTimeOffset at, bool isTaken, int parts)
    {
        if (await db.Users.FindAsync(user) is not { Type: UserType.Borrower, Status: not UserStatus.Erased } to)
            return;
        var id = $"{user}/{message}";
        if (await db.SentMessages.FindAsync(id) is not { } row)
            db.SentMessages.Add(row = new() { Id = id, TenantId = to.TenantId, UserId = user, Kind = kind });
        (row.At, row.IsTaken, row.Parts) = (at, row.IsTaken || isTaken, parts);
    }
}

/// <summary>What a message to a borrower was for.</summary>
[JsonConverter(typeof(CodeEnumConverter<MessageKind>))]
internal enum MessageKind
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
}
