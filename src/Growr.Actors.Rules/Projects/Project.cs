using System.Collections.Immutable;
using System.Diagnostics;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Projects.ProjectCommands;
using static Growr.Actors.Projects.ProjectEvents;

namespace Growr.Actors.Projects;

/// <summary>
/// A published loan offer: its conditions, its ways to capital, and which loans use it up. The API and Lending talk to it; it
/// talks to Funding when a source opens or the project closes. All of it is rebuilt from its events.
/// </summary>
public sealed record Project(EntityId Id) : IAggregate<Project, IProjectCommand, IProjectEvent>
{
    public ProjectOffer? Offer { get; init; }
    public ProjectStatus Status { get; init; }
    public ActorId CreatedBy { get; init; }
    public int CriteriaVersion { get; init; }
    public int TermsVersion { get; init; }
    public DateTimeOffset? TermsChangedAt { get; init; }
    public ProjectSources Sources { get; init; } = ProjectSources.None;
    public ProjectLoans Loans { get; init; } = null!;
    public ClosingBegun? Closing { get; init; }
    public long Version { get; init; }

    private ImmutableDictionary<int, string> CriteriaByVersion { get; init; } = ImmutableDictionary<int, string>.Empty;

    private ProjectKey Key => new(Id.Key);

    public static bool IsLong => true;

    public static Project Empty(EntityId id) => new(id);

    public Decision<IProjectEvent> Decide(IProjectCommand command, EventMeta meta) => command switch
    {
        CreateProject create => Offer is null
            ? Create(create, meta)
            : Refuse(Codes.Duplicate, $"There is already a project with the key {Key}. Send a new key."),
        _ when Offer is null => Refuse(Codes.NotFound, $"There is no project with the key {Key}."),
        ReserveLoan reserve => Reserve(reserve, meta),
        LowerLoan lower => Lower(lower, meta),
        ReleaseLoan release => Release(release, meta),
        NoteLoanStanding note => Note(note, meta),
        EndDay day => Status == ProjectStatus.Activated && day.On >= Offer.EndDate && Closing is null
            ? Accept<IProjectEvent>(new ProjectDeactivated(meta, Key, "The end date has passed."))
            : AlreadyDone<IProjectEvent>(),
        _ when Status == ProjectStatus.Closed =>
            Refuse(Codes.IllegalState, "This project is CLOSED and cannot be changed any more."),
        _ when Closing is not null =>
            Refuse(Codes.IllegalState, "This project is being closed and cannot be changed now."),
        UpdateProject update => Update(update, Offer, meta),
        ModifyProjectParams modify => Modify(modify, Offer, meta),
        ChangeTerms change => change.Terms.FaultIn(Status, Offer) is { } fault
            ? fault
            : Accept<IProjectEvent>(new ProjectParamsModified(meta, Key, change.Terms.AsParams(), CriteriaVersion)),
        AddProjectFunding add => AddFunding(add, Offer, meta),
        SetFundingStatus set => SetFunding(set, meta),
        ActivateProject activate => Activate(activate, Offer, meta),
        DeactivateProject deactivate => Status == ProjectStatus.Activated
            ? Accept<IProjectEvent>(new ProjectDeactivated(meta, Key, deactivate.Reason))
            : IllegalIn("be deactivated"),
        CloseProject close => Close(close, meta),
        _ => throw new UnreachableException(command.GetType().Name),
    };

    public Project Apply(IProjectEvent @event) => Applied(@event) with { Version = Version + 1 };

    public ProcessStep? PendingStep => Sources.PendingStep(this) ?? (Closing is null
        ? null
        : new ProcessStep("close the funding account",
            new FundingCommands.CloseAccount(
                Account, new CommandId($"{Id.Key}:close:{Sources.Steps}"), ActorId.System, Closing.AcceptLoss)
            {
                On = Closing.On,
                DepositsUsed = Closing.DepositsUsed,
            }));

    public Decision<IProjectEvent> Settle(object reply, EventMeta meta) => (reply, Sources.Pending) switch
    {
        (Replies.Refused { Refusal.Retryable: true } or not CommandReply, _) => AskAgain<IProjectEvent>(),
        (Replies.Refused no, [var change, ..]) =>
            Accept<IProjectEvent>(new FundingChangeFailed(meta, Key, change.FundingId, no.Refusal)),
        (_, [var change, ..]) =>
            Accept<IProjectEvent>(new FundingStatusChanged(meta, Key, change.FundingId, change.Status)),
        (Replies.Refused no, _) =>
            Accept<IProjectEvent>(new ClosingFailed(meta, Key, Closing!.Meta.CommandId, no.Refusal)),
        _ => Accept<IProjectEvent>(new ProjectClosed(meta, Key, Closing!.Reason)),
    };

    public CommandReply Reply(IProjectCommand command, Replies.Done done)
    {
        if (command is not ReserveLoan { LoanKey: var key }) return done;
        var loan = Loans.Find(key);
        var version = loan?.CriteriaVersion ?? CriteriaVersion;
        return new ProjectReplies.LoanReserved(
            done.CommandId, key, loan?.Terms ?? Offer!.LoanTerms, version, CriteriaByVersion[version], Offer!.ApprovalMode);
    }

    public IWire Answer(IEntityQuery query) => query switch
    {
        ProjectQueries.GetProject or ProjectQueries.GetLoansOf when Offer is null => new Replies.Absent(Id),
        ProjectQueries.GetProject => new ProjectView(Key, Status, CreatedBy, Offer, CriteriaVersion, Sources.View(), Loans.Used,
            Loans.OpenCount, Version) { TermsVersion = TermsVersion, TermsChangedAt = TermsChangedAt },
        ProjectQueries.GetLoansOf of => new SubjectLoansView(Loans.Of(of.SubjectDid)),
        ProjectQueries.GetSourceAuthor of =>
            Sources.Find(of.FundingId) is { } source ? new SourceAuthor(source.AddedBy) : new Replies.Absent(Id),
        _ => new Replies.NotUnderstood(Id, query.GetType().Name),
    };

    internal EntityId Account => new(Id.Tenant, EntityKinds.Funding, Id.Key);

    private Decision<IProjectEvent> Create(CreateProject create, EventMeta meta) => Id.Key.Length > Ids.KeyLengthMax
        ? Refusal.Invalid(
            [new("projectKey", $"{Id.Key.Length} characters are too many. Give at most {Ids.KeyLengthMax}.")])
        : ProjectValidation.Faults(create.Offer) is { IsEmpty: false } faults
        ? Refusal.Invalid(faults)
        : Accept<IProjectEvent>(
            new ProjectCreated(meta, Key, create.Offer with { LoanTerms = create.Offer.LoanTerms.InPlaceOf(null) }));

    private Decision<IProjectEvent> Update(UpdateProject update, ProjectOffer offer, EventMeta meta)
    {
        var updated = new ProjectUpdated(meta, Key, update.Name ?? offer.Name, update.Description ?? offer.Description,
            update.ProfileUrl ?? offer.ProfileUrl, update.BannerUrl ?? offer.BannerUrl,
            update.IsPublic ?? offer.IsPublic)
        {
            IsOpenToNewcomers = update.IsOpenToNewcomers ?? offer.IsOpenToNewcomers,
        };
        var faults = ProjectValidation.TextFaults(updated.Name, updated.Description, updated.ProfileUrl, updated.BannerUrl).ToImmutableArray();
        return faults.IsEmpty ? Accept<IProjectEvent>(updated) : Refusal.Invalid(faults);
    }

    private Decision<IProjectEvent> Modify(ModifyProjectParams modify, ProjectOffer offer, EventMeta meta)
    {
        var changed = modify.Params.AppliedTo(offer);
        if (Status != ProjectStatus.Draft && modify.Params.FaultAfterActivation(offer) is { } fault) return Refuse(Codes.IllegalState, fault);
        if (ProjectValidation.Faults(changed, Sources) is { IsEmpty: false } faults) return Refusal.Invalid(faults);
        var version = ProjectValidation.CriteriaVersion(changed.EligibilityCriteria);
        if (changed.EligibilityCriteria != offer.EligibilityCriteria && CriteriaByVersion.ContainsKey(version) && Status != ProjectStatus.Draft)
            return Refusal.Invalid([new("eligibilityCriteria.version", $"Version {version} belongs to earlier "
                + $"criteria. Give the changed ones a new version, such as {CriteriaByVersion.Keys.Max() + 1}.")]);
        return Accept<IProjectEvent>(new ProjectParamsModified(meta, Key, modify.Params, version));
    }

    private Decision<IProjectEvent> AddFunding(AddProjectFunding add, ProjectOffer offer, EventMeta meta)
    {
        if (Status == ProjectStatus.Deactivated) return IllegalIn("get new funding sources");
        if (ProjectValidation.Faults(add.Source, offer) is { IsEmpty: false } faults) return Refusal.Invalid(faults);
        if (Sources.LimitFault() is { } full) return full;
        if (Sources.Clashes(add.Source))
            return Refuse(Codes.Duplicate, "This project already has a funding source with this ID or address. Choose "
                + "another ID, or another address.");
        var added = new FundingAdded(meta, Key, add.Source);
        return Status == ProjectStatus.Activated
            ? Accept<IProjectEvent>(added, new FundingChangeBegun(meta, Key, add.Source.Id, FundingStatus.Active))
            : Accept<IProjectEvent>(added);
    }

    private Decision<IProjectEvent> SetFunding(SetFundingStatus set, EventMeta meta)
    {
        if (Sources.Find(set.FundingId) is null)
            return Refuse(Codes.NotFound, $"There is no funding source {set.FundingId} in this project.");
        if (Status == ProjectStatus.Draft && set.Status == FundingStatus.Active)
            return IllegalIn("have active funding sources");
        if (Sources.StatusToBe(set.FundingId) == set.Status) return AlreadyDone<IProjectEvent>();
        var isReopened = set.Status == FundingStatus.Active && Sources.Find(set.FundingId)!.IsRegistered;
        return isReopened && Sources.LimitFault() is { } full
            ? full
            : Accept<IProjectEvent>(new FundingChangeBegun(meta, Key, set.FundingId, set.Status));
    }

    private Decision<IProjectEvent> Activate(ActivateProject activate, ProjectOffer offer, EventMeta meta)
    {
        if (Status is not (ProjectStatus.Draft or ProjectStatus.Deactivated)) return IllegalIn("be activated");
        var faults = ProjectValidation.Faults(offer, Sources);
        if (Sources.All.IsEmpty)
            faults = faults.Add(new("funding",
                "The project has no funding source. Add one first (addProjectFunding)."));
        if (activate.On > offer.EndDate)
            faults = faults.Add(new("endDate",
                $"{offer.EndDate:yyyy-MM-dd} has passed. Give {activate.On:yyyy-MM-dd} or a later day."));
        if (!faults.IsEmpty) return Refusal.Invalid(faults);
        var openings = Sources.NotRegistered.Select(id => new FundingChangeBegun(meta, Key, id, FundingStatus.Active));
        return Accept<IProjectEvent>([new ProjectActivated(meta, Key), .. openings]);
    }

    private Decision<IProjectEvent> Close(CloseProject close, EventMeta meta)
    {
        if (!Sources.Pending.IsEmpty)
            return Refuse(Codes.IllegalState, "A funding source of this project is being changed. Try again in a "
                + "moment.") with { Retryable = true };
        if (Loans.OpenCount > 0)
            return Refuse(Codes.IllegalState, $"The project has {Loans.OpenCount} "
                + $"open {(Loans.OpenCount == 1 ? "loan" : "loans")}. It can be closed when all are repaid, cancelled "
                + "or written off.");
        return Sources.HaveAccount
            ? Accept<IProjectEvent>(new ClosingBegun(meta, Key, close.Reason, close.AcceptLoss)
            {
                On = close.On,
                DepositsUsed = close.DepositsUsed,
            })
            : Accept<IProjectEvent>(new ProjectClosed(meta, Key, close.Reason));
    }

    private Decision<IProjectEvent> Reserve(ReserveLoan reserve, EventMeta meta)
    {
        switch (Loans.Find(reserve.LoanKey))
        {
            case { Standing: LoanStanding.Released }: return Refuse(Codes.IllegalState,
                "This loan has ended and cannot be reserved again.");
            case { } held when held.Amount == reserve.Amount && held.Duration == reserve.Duration && held.SubjectDid == reserve.SubjectDid:
                return AlreadyDone<IProjectEvent>();
            case not null: return Refuse(Codes.Conflict, "This loan was reserved with another amount, duration or "
                + "borrower.");
        }
        if (LoanChecks.Fault(this, reserve) is { } fault) return fault;
        return reserve.DryRun
            ? AlreadyDone<IProjectEvent>()
            : Accept<IProjectEvent>(new LoanReserved(
                meta, Key, reserve.LoanKey, reserve.Amount, reserve.Duration, reserve.SubjectDid, Offer!.LoanTerms, CriteriaVersion));
    }

    private Decision<IProjectEvent> Lower(LowerLoan lower, EventMeta meta) =>
        Loans.Find(lower.LoanKey) is { Standing: LoanStanding.Reserved } held && lower.Amount <= held.Amount
        && (held.Amount, held.Duration) != (lower.Amount, lower.Duration)
            ? Accept<IProjectEvent>(new LoanLowered(meta, Key, lower.LoanKey, lower.Amount, lower.Duration))
            : AlreadyDone<IProjectEvent>();

    private Decision<IProjectEvent> Release(ReleaseLoan release, EventMeta meta) => Loans.Find(release.LoanKey)?.Standing switch
    {
        LoanStanding.Released => AlreadyDone<IProjectEvent>(),
        null or LoanStanding.Reserved => Accept<IProjectEvent>(new LoanReleased(meta, Key, release.LoanKey)),
        var standing =>
            Refuse(Codes.IllegalState, $"A loan that is {standing.ToString()!.ToUpperInvariant()} cannot be released."),
    };

    private Decision<IProjectEvent> Note(NoteLoanStanding note, EventMeta meta) => Loans.Find(note.LoanKey)?.Standing switch
    {
        null => Refuse(Codes.NotFound, $"There is no loan {note.LoanKey} in this project."),
        var standing when standing == note.Standing => AlreadyDone<IProjectEvent>(),
        var standing when Status == ProjectStatus.Closed || !ProjectLoans.MayGo(standing.Value, note.Standing) =>
            Refuse(Codes.IllegalState, $"A loan that is {standing} cannot become {note.Standing}."),
        _ => Accept<IProjectEvent>(note.Standing == LoanStanding.Released
            ? new LoanReleased(meta, Key, note.LoanKey)
            : new LoanStandingChanged(meta, Key, note.LoanKey, note.Standing)),
    };

    private Project Applied(IProjectEvent @event) => @event switch
    {
        ProjectCreated e => WithCriteria(this with { Offer = e.Offer, CreatedBy = e.Meta.By, Loans = ProjectLoans.None(e.Offer.Amount.Currency) }),
        ProjectUpdated e => this with
        {
            Offer = Offer! with
            {
                Name = e.Name,
                Description = e.Description,
                ProfileUrl = e.ProfileUrl,
                BannerUrl = e.BannerUrl,
                IsPublic = e.IsPublic,
                IsOpenToNewcomers = e.IsOpenToNewcomers,
            },
        },
        ProjectParamsModified e => WithCriteria(With(e.Params.AppliedTo(Offer!), e.Meta.At)),
        FundingAdded e => this with { Sources = Sources.Add(e.Source, e.Meta.By) },
        FundingChangeBegun e => this with { Sources = Sources.Begin(e.FundingId, e.Status) },
        FundingStatusChanged => this with { Sources = Sources.Finish(warning: null) },
        FundingChangeFailed e => this with { Sources = Sources.Finish(e.Refusal) },
        ProjectActivated => this with { Status = ProjectStatus.Activated },
        ProjectDeactivated => this with { Status = ProjectStatus.Deactivated },
        ClosingBegun e => this with { Closing = e, Sources = Sources.CountStep() },
        ClosingFailed => this with { Closing = null },
        ProjectClosed => this with { Status = ProjectStatus.Closed, Closing = null, Sources = Sources.Shut() },
        LoanReserved e => this with
        {
            Loans = Loans.Add(e.LoanKey, new(LoanStanding.Reserved, e.Amount, e.Duration, e.SubjectDid, e.Terms, e.CriteriaVersion)),
        },
        LoanLowered e => this with { Loans = Loans.Lower(e.LoanKey, e.Amount, e.Duration) },
        LoanReleased e => this with { Loans = Loans.Release(e.LoanKey) },
        LoanStandingChanged e => this with { Loans = Loans.Move(e.LoanKey, e.Standing) },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    private Project With(ProjectOffer offer, DateTimeOffset at)
    {
        var changed = this with { Offer = offer, Loans = Loans.CountedIn(offer.Amount.Currency) };
        return Status == ProjectStatus.Draft || offer.LoanTerms == Offer!.LoanTerms
            ? changed
            : changed with { TermsVersion = TermsVersion + 1, TermsChangedAt = at };
    }

    private static Project WithCriteria(Project project)
    {
        var version = ProjectValidation.CriteriaVersion(project.Offer!.EligibilityCriteria);
        return project with
        {
            CriteriaVersion = version,
            CriteriaByVersion = project.CriteriaByVersion.SetItem(version, project.Offer.EligibilityCriteria),
        };
    }

    private Refusal IllegalIn(string step) =>
        Refuse(Codes.IllegalState, $"A project that is {Status.ToString().ToUpperInvariant()} cannot {step}.");
}
