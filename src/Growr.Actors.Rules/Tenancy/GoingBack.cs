using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>The steps by which one organization goes back to a backup.</summary>
[JsonConverter(typeof(CodeEnumConverter<GoingBackStage>))]
public enum GoingBackStage
{
    /// <summary>It works, and waits for its admins' approval or the end of the notice.</summary>
    Waiting,

    /// <summary>Its requests are refused, and those that have begun are ending.</summary>
    Stopping,

    /// <summary>Its present state is being kept, and the backup is being checked.</summary>
    Keeping,

    /// <summary>Its data is being replaced, and this can no longer be cancelled.</summary>
    Storing,

    /// <summary>It has the data of the backup, and is being opened.</summary>
    Opening,

    /// <summary>It has gone back.</summary>
    Done,

    /// <summary>An operator has cancelled it, and nothing was changed.</summary>
    Cancelled,

    /// <summary>It has failed, and nothing was changed. The log has the reason.</summary>
    Failed,
}

/// <summary>An organization's last request to go back to a backup, and the rules of its steps.</summary>
/// <param name="Id">Random. An approval names it, so it covers only this backup.</param>
/// <param name="BackupAt">When the backup was made.</param>
/// <param name="AskedAt">When the admins were told.</param>
public sealed record GoingBack(string Id, DateTimeOffset BackupAt, DateTimeOffset AskedAt)
{
    public static readonly TimeSpan Notice = TimeSpan.FromDays(7);

    private const string Reason = "The organization was restored from a backup.";

    public GoingBackStage Stage { get; init; }

    /// <summary>Whether its admins have approved it, or damage has stopped the organization.</summary>
    public bool IsAllowed { get; init; }

    /// <summary>The public books as they were when it stopped.</summary>
    public ImmutableArray<ClosedBook> Closed { get; init; } = [];

    /// <summary>The folder with the state from before; null until that is kept.</summary>
    public string? KeptIn { get; init; }

    /// <summary>How often it has stopped and been replaced so far. Each process compares this with what it knows.
    /// </summary>
    public GoingBackCounts Counts { get; init; } = new(0, 0);

    /// <summary>The time whose work was lost when it last went back; null if it never has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LostTime? Lost { get; init; }

    /// <summary>Whether the node has stopped trying while the data is half replaced. It then needs another backup.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasGivenUp { get; init; }

    [JsonIgnore]
    public bool Holds => Stage is >= GoingBackStage.Stopping and <= GoingBackStage.Opening;

    [JsonIgnore]
    public bool IsOver => Stage >= GoingBackStage.Done;

    [JsonIgnore]
    public DateTimeOffset NoticeEndsAt => AskedAt + Notice;

    public static Refusal Busy => new(Codes.IllegalState,
        "This organization is going back to a backup. Wait until that has ended.");

    public static Refusal NotWaiting => new(Codes.Conflict,
        "This request to go back was replaced, or has gone further. Look at it again.");

    public bool IsDue(DateTimeOffset now) => Stage == GoingBackStage.Waiting && (IsAllowed || now >= NoticeEndsAt);

    internal static Refusal? RefusalOf(GoingBack? last, GoingBackStep step, DateTimeOffset now) => step switch
    {
        // Another backup must be able to finish a replacement that cannot end.
        GoingBackStep.Ask => last is { Holds: true, Stage: not GoingBackStage.Storing } ? Busy : null,
        _ when last?.Id != step.Id => NotWaiting,
        GoingBackStep.Stop => last.IsDue(now) ? null : NotWaiting,
        _ => Follows(step, last.Stage) ? null : NotWaiting,
    };

    internal static Organization After(Organization before, GoingBackStep step, DateTimeOffset now)
    {
        var next = before with { GoingBack = After(before.GoingBack, step, now) };
        return step is not GoingBackStep.Load load ? next : next with
        {
            BookEditions = [.. before.BookEditions ?? [], load.Edition],
            ClosedBooks = [.. before.ClosedBooks ?? [], .. before.GoingBack!.Closed],
            RestartReason = Reason,
            HasOwnKeys = true,
        };
    }

    private static bool Follows(GoingBackStep step, GoingBackStage stage) => step switch
    {
        GoingBackStep.Allow => stage == GoingBackStage.Waiting,
        GoingBackStep.Close => stage == GoingBackStage.Stopping,
        GoingBackStep.Store or GoingBackStep.Load => stage is GoingBackStage.Keeping or GoingBackStage.Storing,
        GoingBackStep.Open => stage == GoingBackStage.Opening,
        GoingBackStep.Fail => stage <= GoingBackStage.Storing,
        _ => stage <= GoingBackStage.Keeping,
    };

    private static GoingBack After(GoingBack? last, GoingBackStep step, DateTimeOffset now) => step switch
    {
        GoingBackStep.Ask ask when last is { Holds: true } =>
            last with { Id = ask.Id, BackupAt = ask.BackupAt, HasGivenUp = false },
        GoingBackStep.Ask ask =>
            new(ask.Id, ask.BackupAt, now) { Counts = last?.Counts ?? new(0, 0), Lost = last?.Lost },
        GoingBackStep.Allow => last! with { IsAllowed = true },
        GoingBackStep.Stop =>
            last! with { Stage = GoingBackStage.Stopping, Counts = last.Counts with { Stops = last.Counts.Stops + 1 } },
        GoingBackStep.Close close => last! with { Stage = GoingBackStage.Keeping, Closed = [.. close.Books] },
        GoingBackStep.Store store => last! with { Stage = GoingBackStage.Storing, KeptIn = store.KeptIn },
        GoingBackStep.Load load => last! with
        {
            Stage = GoingBackStage.Opening,
            HasGivenUp = false,
            KeptIn = load.KeptIn,
            Counts = last.Counts with { Loads = last.Counts.Loads + 1 },
            Lost = new(last.BackupAt, now),
        },
        GoingBackStep.Open => last! with { Stage = GoingBackStage.Done },
        GoingBackStep.Cancel => last! with { Stage = GoingBackStage.Cancelled },
        _ when last!.Stage == GoingBackStage.Storing => last with { HasGivenUp = true },
        _ => last with { Stage = GoingBackStage.Failed },
    };
}

public sealed record GoingBackCounts(int Stops, int Loads);

public sealed record LostTime(DateTimeOffset From, DateTimeOffset Until)
{
    public bool Has(DateTimeOffset at) => at >= From && at < Until;
}

/// <summary>A step of the request with this ID.</summary>
public abstract record GoingBackStep(string Id) : OrganizationChange
{
    /// <summary>Replaces a request that still waits, with its approval and its notice.</summary>
    public sealed record Ask(string Id, DateTimeOffset BackupAt) : GoingBackStep(Id);

    public sealed record Allow(string Id) : GoingBackStep(Id);

    public sealed record Stop(string Id) : GoingBackStep(Id);

    /// <summary>Its home has fenced its journal, and ended its books.</summary>
    public sealed record Close(string Id, IReadOnlyList<ClosedBook> Books) : GoingBackStep(Id);

    /// <summary>Its data is about to be replaced in several transactions.</summary>
    public sealed record Store(string Id, string KeptIn) : GoingBackStep(Id);

    /// <summary>Its data is replaced. New books follow from it, so no key signs a second history.</summary>
    public sealed record Load(string Id, string KeptIn, string Edition) : GoingBackStep(Id);

    /// <summary>Its home has ended the entities that knew the earlier data.</summary>
    public sealed record Open(string Id) : GoingBackStep(Id);

    public sealed record Cancel(string Id) : GoingBackStep(Id);

    public sealed record Fail(string Id) : GoingBackStep(Id);
}
