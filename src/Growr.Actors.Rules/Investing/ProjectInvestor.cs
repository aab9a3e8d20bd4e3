using System.Collections.Immutable;
using System.Diagnostics;
using System.Globalization;
using Growr.Actors.Common;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Investing.IntentCommands;
using static Growr.Actors.Investing.IntentEvents;

namespace Growr.Actors.Investing;

/// <summary>
/// What is between one investor and one project: one intent after the other, at most one of them active when another begins. The API and the end of the day talk to
/// it; it talks to nobody. Rebuilt from its events.
/// </summary>
public sealed record ProjectInvestor(EntityId Id, ImmutableArray<Intent> Intents, long Version) : IAggregate<ProjectInvestor, IIntentCommand, IIntentEvent>
{
    /// <summary>Two a week last 38 years. A statement repeats each of them, and must not exceed its size.</summary>
    public const int LinesMax = 4_000;

    public ImmutableArray<SealedLine> Lines { get; init; } = [];

    public static ProjectInvestor Empty(EntityId id) => new(id, [], 0);

    /// <summary>Stands for an intent in lines about capital without a contract. Intents count from 1.</summary>
    public static IntentId WithoutContract(EntityId id) => new($"{id.Key}.0");

    /// <summary>Why an investor with these intents cannot be invited; null if they can.</summary>
    public static Refusal? InvitationFault(IEnumerable<Intent> intents) =>
        intents.FirstOrDefault(one => one.IsActive) is { Status: not IntentStatus.Requested }
            ? Refuse(Codes.Duplicate, "This investor has already been invited to this project.")
            : null;

    public Decision<IIntentEvent> Decide(IIntentCommand command, EventMeta meta) => command switch
    {
        RequestInvitation request => Intents.Any(one => one.IsActive)
            ? Refuse(Codes.Duplicate, "You already have an open investment in this project.")
            : Accept<IIntentEvent>(new InvitationRequested(meta, Next, request.ProjectKey, request.By, request.Amount, request.Message)),
        InviteInvestor invite => Invite(invite, meta),
        EndDay day => Accept<IIntentEvent>([.. Intents.Where(one => IntentSteps.IsOver(one, day)).Select(one => new IntentExpired(meta, one.Id))]),
        NoteLine note when note.WithoutContractIn is not null || Intents.Any(one => one.Id == note.IntentId) =>
            Note(note, meta),
        IOneIntentCommand one => Intents.FirstOrDefault(known => known.Id == one.IntentId) is { } intent
            ? IntentSteps.Decide(intent, one, meta)
            : Refuse(Codes.NotFound, $"There is no intent {one.IntentId} for this project."),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public ProjectInvestor Apply(IIntentEvent @event)
    {
        if (@event is LineNoted noted)
            return this with { Lines = Lines.Add(noted.Line), Version = Version + 1 };
        var known = Intents.FirstOrDefault(one => one.Id == @event.IntentId);
        var after = IntentSteps.After(known, @event);
        return this with { Intents = known is null ? Intents.Add(after) : Intents.Replace(known, after), Version = Version + 1 };
    }

    public IWire Answer(IEntityQuery query) => query switch
    {
        IntentQueries.GetIntents when Intents.IsEmpty && Lines.IsEmpty => new Replies.Absent(Id),
        IntentQueries.GetIntents => new IntentsView(Intents, Version)
        {
            Lines = Lines.IsEmpty ? null : Lines,
        },
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    private IntentId Next => new(string.Create(CultureInfo.InvariantCulture, $"{Id.Key}.{Intents.Length + 1}"));

    private Decision<IIntentEvent> Note(NoteLine note, EventMeta meta) =>
        Lines.Any(line => line.Id == note.Line.Id) ? AlreadyDone<IIntentEvent>()
        : note.WithoutContractIn is null && Intents.All(one => one.Contract?.Investor is null)
            ? Refuse(Codes.IllegalState, "There is no signed contract for this project yet.")
        : note.Line.RefusalAfter(Lines, LinesMax) is { } refusal ? refusal
        : Accept<IIntentEvent>(new LineNoted(meta, note.IntentId, note.Line)
        {
            WithoutContractIn = note.WithoutContractIn,
        });

    private Decision<IIntentEvent> Invite(InviteInvestor invite, EventMeta meta)
    {
        if (InvitationFault(Intents) is { } fault)
            return fault;
        var id = Intents.FirstOrDefault(one => one.IsActive)?.Id ?? Next;
        return Accept<IIntentEvent>(new InvestorInvited(meta, id, invite.ProjectKey, invite.Investor, invite.Note));
    }
}
