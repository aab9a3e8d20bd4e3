using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Identity.Eligibility;
using static Growr.Actors.Common.Decision;

namespace Growr.Actors.Identity;

/// <summary>
/// One verification request from its opening to its single use. It keeps the nonce, the criteria as they were, and in the end the
/// signed result; what was shown is never here. A restart loses nothing: an open request stays open, a used one stays used.
/// </summary>
public sealed record PresentationSession(EntityId Id) : IAggregate<PresentationSession, IPresentationCommand, IPresentationEvent>
{
    private PresentationEvents.PresentationOpened? Request { get; init; }

    private PresentationEvents.PresentationVerified? Use { get; init; }

    public static PresentationSession Empty(EntityId id) => new(id);

    public Decision<IPresentationEvent> Decide(IPresentationCommand command, EventMeta meta) => command switch
    {
        PresentationCommands.OpenPresentation when Request is not null =>
            Refuse(Codes.IllegalState, "There is already a request with this ID."),
        PresentationCommands.OpenPresentation open => Open(open, meta),
        PresentationCommands.ConcludePresentation conclude when FaultOf(conclude, meta.At) is { } fault => fault,
        PresentationCommands.ConcludePresentation conclude => Accept<IPresentationEvent>(new PresentationEvents.PresentationVerified(
            meta, conclude.PresentationsHash, conclude.Result, SignedResult.HashOf(conclude.Result))
        {
            ReliesOn = conclude.ReliesOn,
            CredentialsExpireAt = conclude.CredentialsExpireAt,
        }),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public PresentationSession Apply(IPresentationEvent @event) => @event switch
    {
        PresentationEvents.PresentationOpened opened => this with { Request = opened },
        PresentationEvents.PresentationVerified verified => this with { Use = verified },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    public CommandReply Reply(IPresentationCommand command, Replies.Done done) => command switch
    {
        PresentationCommands.OpenPresentation => new PresentationReplies.Opened(done.CommandId, Request!.Nonce, Request.Audience, Request.ExpiresAt),
        PresentationCommands.ConcludePresentation => new PresentationReplies.Verified(done.CommandId, Use!.Result),
        _ => done,
    };

    public IWire Answer(IEntityQuery query) => query switch
    {
        PresentationQueries.GetPresentation when Request is null => new Replies.Absent(Id),
        PresentationQueries.GetPresentation => new PresentationView(Request.Nonce, Request.ProjectKey, Request.Criteria, Request.Audience,
            Request.ExpiresAt, Use?.Meta.CommandId, Use?.PresentationsHash, Use?.Result)
        {
            For = Request.For ?? Request.Meta.By,
            ReliesOn = Use?.ReliesOn ?? [],
            CredentialsExpireAt = Use?.CredentialsExpireAt,
        },
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    private static Decision<IPresentationEvent> Open(PresentationCommands.OpenPresentation open, EventMeta meta)
    {
        if (!PresentationNonce.IsNonce(open.Nonce))
            return Refuse(Codes.Validation, "The nonce must have 128 random bits.", "nonce");
        var kept = KeptCriteria.Of(open.Criteria);
        if (kept.Faults is { IsEmpty: false } faults)
            return Refuse(Codes.Validation, "These criteria cannot be read. Fix the problems listed under "
                + "reasons.", [.. faults]);
        if (kept.Problems is { IsEmpty: false } problems)
            return Refuse(Codes.Validation, "No borrower could meet these criteria. Fix the problems listed under "
                + "reasons.", [.. problems]);
        var criteria = kept.Criteria;
        return Accept<IPresentationEvent>(new PresentationEvents.PresentationOpened(meta, open.Nonce, open.ProjectKey, criteria.Version,
            open.Criteria, open.Audience, meta.At + IdentityLimits.RequestLifetime) { For = open.For });
    }

    private Refusal? FaultOf(PresentationCommands.ConcludePresentation conclude, DateTimeOffset now)
    {
        if (Request is null)
            return Refuse(Codes.VcInvalid, "This request is unknown. Ask for a new one (createPresentationRequest).",
                "RequestUnknown");
        if (Use is not null) return PresentationRefusals.Used;
        if (now >= Request.ExpiresAt) return PresentationRefusals.Expired;
        var result = conclude.Result;
        var isForThis = result.Project == Request.ProjectKey && result.CriteriaVersion == Request.CriteriaVersion && result.VerifierDid == Request.Audience;
        return isForThis && result.Signature.Length > 0
            ? null
            : Refuse(Codes.VcInvalid, "This result belongs to another request. Show your credentials again for this "
                + "one.",
                "OtherRequest");
    }
}
