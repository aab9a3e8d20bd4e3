using Growr.Features.Help;

namespace Growr.Features.Timelines;

/// <summary>Something that happened to a loan or a borrower.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="On">The business date; for money, the day from which it counts.</param>
/// <param name="At">When it was entered.</param>
internal sealed record TimelineEntry(TimelineKind Kind, DateOnly On, DateTimeOffset At)
{
    /// <summary>Key of the loan; null for what is about the borrower alone.</summary>
    public LoanKey? LoanKey { get; init; }

    /// <summary>Key of the payment; null if no money moved.</summary>
    public PaymentKey? PaymentKey { get; init; }

    /// <summary>How the money was sent; null if none moved.</summary>
    public PaymentRail? Rail { get; init; }

    /// <summary>How much; null where there is no amount.</summary>
    public Money? Amount { get; init; }

    /// <summary>The part of a top-up's amount that settled the earlier loan; otherwise null.</summary>
    public Money? Settled { get; init; }

    /// <summary>The first day of a pause, or of late charges over several days; otherwise null.</summary>
    public DateOnly? FromOn { get; init; }

    /// <summary>The last day of a pause or a new plan, or a new due date; otherwise null.</summary>
    public DateOnly? UntilOn { get; init; }

    /// <summary>Name of the person who did it or asked for it; null for a program, and after an erasure.</summary>
    public string? By { get; init; }

    /// <summary>Name of the second person; null if there was none, and after an erasure.</summary>
    public string? ConfirmedBy { get; init; }

    /// <summary>Name of the guarantor whom it is about; null for other entries, and after an erasure.</summary>
    public string? Guarantor { get; init; }

    /// <summary>The reason, the note, or what was delivered. Reasons are null once the borrower is erased.</summary>
    public string? Text { get; init; }

    /// <summary>Why the borrower wanted a call; null for other entries.</summary>
    public HelpKind? Topic { get; init; }

    /// <summary>ID of a note that you may remove; otherwise null.</summary>
    public string? NoteId { get; init; }

    /// <summary>True if agents do not see this entry.</summary>
    public bool IsForAdmins { get; init; }

    /// <summary>True for a repayment out of a top-up, by which no money came in.</summary>
    internal bool IsKeptBack { get; init; }

    internal int? Guarantee { get; init; }
    internal ActorId? First { get; init; }
    internal ActorId? Second { get; init; }
    internal string? SealedReason { get; init; }

    /// <summary>Orders the entries of one instant.</summary>
    internal string Key { get; init; } = "";

    /// <summary>Sorts the newest first.</summary>
    internal string Place => $"{int.MaxValue - On.DayNumber}/{long.MaxValue - At.ToUnixTimeMilliseconds()}/{Key}";

    public override string ToString() => $"{Kind}";
}
