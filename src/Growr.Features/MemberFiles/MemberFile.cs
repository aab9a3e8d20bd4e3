using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace Growr.Features.MemberFiles;

/// <summary>A member's file. This is personal data and is never logged.</summary>
/// <param name="Id">ID of the member's account.</param>
/// <param name="Details">Who the member is.</param>
/// <param name="Version">To send as `expectedVersion` with `updateMemberFile`; 0 before the first details.</param>
/// <param name="Attachments">Scans and documents, oldest first.</param>
internal sealed record MemberFile(ActorId Id, FileDetails Details, int Version, ImmutableArray<Attachment> Attachments)
{
    public static MemberFile Of(ActorId member, FileContent? content) => content is null
        ? new(member, new(), 0, [])
        : new(member, content.Details, content.Version, [.. content.Attachments.Select(one => one.Shown)]);

    public override string ToString() => $"file of {Id}";
}

/// <summary>A scan or a document in a member's file. Its content is at /files/USER/ID.</summary>
/// <param name="Id">ID of the attachment.</param>
/// <param name="Kind">What it shows.</param>
/// <param name="MediaType">image/jpeg, image/png or application/pdf.</param>
/// <param name="Bytes">Its size as it is kept.</param>
/// <param name="AddedAt">When it was uploaded.</param>
/// <param name="AddedBy">ID of the person who uploaded it.</param>
public sealed record Attachment(
    string Id, AttachmentKind Kind, string MediaType, int Bytes, DateTimeOffset AddedAt, ActorId AddedBy)
{
    /// <summary>True for a PDF, which is kept as it came, with its author and any position.</summary>
    public bool KeepsMetadata => MediaType == Upload.Pdf;

    internal string FileName => $"{Id}.{MediaType.Split('/')[1]}";
}

/// <summary>What an attachment shows.</summary>
[JsonConverter(typeof(CodeEnumConverter<AttachmentKind>))]
public enum AttachmentKind
{
    /// <summary>An identity card or a passport. Only this kind is retained after an erasure.</summary>
    IdentityDocument,

    /// <summary>A photo of the member.</summary>
    Portrait,

    /// <summary>A bill or a letter that shows where the member lives.</summary>
    ProofOfAddress,

    /// <summary>A payslip, a statement or the books of a business.</summary>
    ProofOfIncome,

    /// <summary>A title, a valuation or a photo of a pledged item.</summary>
    Collateral,

    /// <summary>Anything else.</summary>
    OtherDocument,
}

/// <summary>What is retained of an erased borrower. This is personal data and is never logged.</summary>
/// <param name="Id">ID of the borrower's account.</param>
/// <param name="Name">The borrower's name.</param>
/// <param name="IdNumber">Null if the file had none.</param>
/// <param name="Address">Null if the file had none.</param>
/// <param name="Attachments">The scans of identity documents.</param>
/// <param name="Loans">The loans that were paid out.</param>
/// <param name="RetainedUntil">The day at whose beginning all this is destroyed.</param>
internal sealed record RetainedFile(
    ActorId Id, string Name, string? IdNumber, string? Address, ImmutableArray<Attachment> Attachments,
    ImmutableArray<RetainedLoan> Loans, DateOnly RetainedUntil)
{
    public override string ToString() => $"retained file of {Id}";
}

/// <summary>A loan of an erased borrower.</summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Number">The number on its papers.</param>
internal sealed record RetainedLoan(LoanKey Key, string Number);
