using System.Collections.Immutable;
using System.Diagnostics;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Investing;
using Growr.Actors.Marketplace.Investing;
using static Growr.Actors.Common.Decision;
using static Growr.Actors.Marketplace.Remote.RemoteIntentCommands;
using static Growr.Actors.Marketplace.Remote.RemoteIntentEvents;

namespace Growr.Actors.Marketplace.Remote;

/// <summary>
/// What is between an investor of this node and one project of another node, through all rounds of investing. The
/// investor opens one step at a time; visits carry it to the lender and bring statements back. It is rebuilt from its
/// events, and talks to nobody.
/// </summary>
/// <remarks>
/// Its ID is derived from its investor and project, so that a restored fund finds it again. Successive investments in
/// one project therefore share that ID.
/// </remarks>
public sealed record RemoteIntent : IAggregate<RemoteIntent, IRemoteIntentCommand, IRemoteIntentEvent>, IWire
{
    public const string Kind = "remote";

    public const int LinesMax = 2 * ProjectInvestor.LinesMax;

    /// <summary>A lender could otherwise invent rounds until the entity fills the memory.</summary>
    public const int PromisesMax = 2_000;

    public RemoteStep? Step { get; init; }

    /// <summary>Why the last step failed, encrypted; null if it did not.</summary>
    public string? Refusal { get; init; }

    /// <summary>The statement that counts, for the status and all sums.</summary>
    public StatementFacts? Kept { get; init; }

    /// <summary>What the lender said last. Steps start from it, so that a restored lender can catch up.</summary>
    public StatementFacts? Latest { get; init; }

    /// <summary>The last acceptance or signature that the lender took.</summary>
    public RemoteStep? Agreed { get; init; }

    /// <summary>The hash of the last place to pay to, also of an earlier round.</summary>
    public string? PayTo { get; init; }

    /// <summary>The intent in which that place last changed.</summary>
    public IntentId? PayToChangedIn { get; init; }

    /// <summary>The investor's own ledger, oldest first; null without a line.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<SealedLine>? Lines { get; init; }

    /// <summary>Each version of each entry that the lender has stated, in encrypted lists; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Entries { get; init; }

    /// <summary>Each contract with senior terms as it was first stated, oldest first; null without one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<IntentFacts>? Promised { get; init; }

    /// <summary>The last day of the newest waiver that the lender took.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? WaivedUntil { get; init; }

    /// <summary>The acceptances and changes of details that the lender took, oldest first; null without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<RemoteStep>? Details { get; init; }

    /// <summary>The first contact that the lender stated in this round; null without one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? FirstContactHash { get; init; }

    /// <summary>Whether anything has happened yet.</summary>
    [JsonIgnore]
    public bool Exists => Step is not null || Refusal is not null || Kept is not null;

    [JsonIgnore]
    public bool IsBehind => Kept != Latest;

    [JsonIgnore]
    public bool HasChangedPayTo => PayToChangedIn is { } id && (id == Kept?.Intent.Id || id == Latest?.Intent.Id);

    /// <summary>Whether the investor has capital there, or a contract that may be in force.</summary>
    [JsonIgnore]
    public bool Binds => Step?.Action == RemoteAction.SignContract
        || Kept is { IsFunded: true } or { Intent.Status: IntentStatus.Signed };

    /// <summary>Whether the lender states another amount, source, contract or senior terms than were agreed.</summary>
    [JsonIgnore]
    public bool HasOtherTerms => Step?.Action != RemoteAction.AcceptInvitation && (HasOtherContract || HasOtherPromise);

    private bool HasOtherContract => Agreed is { Before: { } then } && Latest?.Intent is { Terms: not null } now
        && (then.Id == now.Id || now.Status == IntentStatus.Confirmed)
        && (now.Terms != (Agreed.Terms ?? then.Terms)
            || (Agreed.Action == RemoteAction.SignContract && now.ContractHash != then.ContractHash));

    private bool HasOtherPromise =>
        Latest?.Intent is { Status: IntentStatus.Confirmed or IntentStatus.Signed or IntentStatus.Funded } now
        && PromiseOf(now.Id) != now.Promise;

    /// <summary>The senior terms of a round's contract, whatever the lender states now; null without any.</summary>
    public SeniorPromise? PromiseOf(IntentId? round) => Promised?.FirstOrDefault(one => one.Id == round)?.Promise;

    /// <summary>Whether some rounds include the signature that the investor gave last, if any.</summary>
    public bool IsSignedIn(IEnumerable<StatedIntent> rounds) =>
        Agreed is not { Action: RemoteAction.SignContract, Before.Id: var signed }
        || rounds.Any(round => round.Id == signed
            && round.Status is not (IntentStatus.Requested or IntentStatus.Invited or IntentStatus.Confirmed));

    public static RemoteIntent Empty(EntityId id) => new();

    public Decision<IRemoteIntentEvent> Decide(IRemoteIntentCommand command, EventMeta meta) => command switch
    {
        Hear heard => Accept([.. Note(heard, meta)]),
        EndStep end when Step?.Id == end.Step => Accept<IRemoteIntentEvent>(new StepEnded(meta, end.Refusal)),
        GiveUp end when Step?.Id == end.Step =>
            Accept<IRemoteIntentEvent>(new StepEnded(meta, ShowsDone(Step) ? null : end.Refusal)),
        EndStep or GiveUp => AlreadyDone<IRemoteIntentEvent>(),
        WriteLine write when Knows(write.Line) => AlreadyDone<IRemoteIntentEvent>(),
        WriteLine write => write.Line.RefusalAfter(Lines ?? [], LinesMax) is { } refusal
            ? refusal
            : Accept<IRemoteIntentEvent>(new LineWritten(meta, write.Line)),
        Learn learn => Accept([.. Note(learn, meta)]),
        _ when Step is not null =>
            Refuse(Codes.IllegalState, "Your last step is still on its way to the lender. Wait for the answer."),
        _ => Begin(command, meta),
    };

    public RemoteIntent Apply(IRemoteIntentEvent @event) => @event switch
    {
        StepOpened opened => this with { Step = opened.Step, Refusal = null },
        StepEnded { Refusal: null } when Step!.Action is RemoteAction.AcceptInvitation =>
            this with { Step = null, Agreed = Step, Details = [.. Details ?? [], Step] },
        StepEnded { Refusal: null } when Step!.Action is RemoteAction.SignContract =>
            this with { Step = null, Agreed = Step },
        StepEnded { Refusal: null } when Step!.Action is RemoteAction.ChangeDetails =>
            this with { Step = null, Details = [.. Details ?? [], Step] },
        StepEnded { Refusal: null } when Step!.Until is { } until => this with { Step = null, WaivedUntil = until },
        StepEnded ended => this with { Step = null, Refusal = ended.Refusal },
        LineWritten written => this with { Lines = [.. Lines ?? [], written.Line] },
        EntriesStated stated => this with { Entries = [.. Entries ?? [], stated.Entries] },
        StatementHeard { Facts: var facts } heard => this with
        {
            Latest = facts,
            Promised = facts is null ? Promised : PromisedAfter(facts.Intent),
            FirstContactHash = facts is not null && facts.Intent.Id != Latest?.Intent.Id
                ? facts.ContactHash
                : FirstContactHash ?? facts?.ContactHash,
            Kept = heard.IsBehind ? Kept : facts,
            Refusal = facts?.Intent.Status == Latest?.Intent.Status ? Refusal : null,
            PayTo = facts?.Intent.PayTo ?? PayTo,
            PayToChangedIn = facts?.Intent.PayTo is { } to && to != (PayTo ?? to) ? facts.Intent.Id : PayToChangedIn,
        },
        _ => throw new UnreachableException(@event.GetType().Name),
    };

    public IWire Answer(IEntityQuery query) =>
        query is GetRemoteIntent ? this : new Replies.NotUnderstood(query.EntityId, query.GetType().Name);

    private Decision<IRemoteIntentEvent> Begin(IRemoteIntentCommand command, EventMeta meta)
    {
        return (command, Latest?.Intent.Status) switch
        {
            (Request, { } status) when Intent.MayEnd(status) =>
                Refuse(Codes.Duplicate, "You already have an open investment in this project."),
            (Request request, _) => Open(RemoteAction.RequestInvitation, request.Arguments),
            (Commit commit, IntentStatus.Invited or IntentStatus.Confirmed) =>
                commit.Terms.Amount.Currency == Latest!.Acknowledged.Currency
                    ? Open(RemoteAction.AcceptInvitation, commit.Arguments, commit.Terms)
                    : WrongCurrency(commit.Terms.Amount, Latest.Acknowledged.Currency),
            (Commit, _) => Refuse(Codes.IllegalState, "There is no open invitation to accept."),
            (Sign sign, IntentStatus.Confirmed) when sign.ContractHash != Latest!.Intent.ContractHash => Replaced,
            (Sign, IntentStatus.Confirmed) when HasOtherTerms => Refuse(
                Codes.Conflict, "This contract is not for what you accepted. Accept the invitation again, or leave."),
            (Sign sign, IntentStatus.Confirmed) => Open(RemoteAction.SignContract, sign.Arguments),
            (Sign, _) => Refuse(Codes.IllegalState, "No contract waits for your signature."),
            (Leave leave, IntentStatus.Invited or IntentStatus.Confirmed) =>
                Open(RemoteAction.RejectInvitation, leave.Arguments),
            (Leave leave, IntentStatus.Signed) => Open(RemoteAction.WithdrawIntent, leave.Arguments),
            (Leave, _) => Refuse(Codes.IllegalState, "You can leave only between the invitation and your payment."),
            (Change change, IntentStatus.Signed or IntentStatus.Funded) =>
                Open(RemoteAction.ChangeDetails, change.Arguments),
            (Change, _) => Refuse(Codes.IllegalState, "You can change your details only while a signed contract runs."),
            (Waive waive, IntentStatus.Funded) => Open(RemoteAction.WaiveBreach, waive.Arguments),
            (Waive, _) => Refuse(Codes.IllegalState, "You can waive a breach only while you have capital there."),
            _ => throw new UnreachableException(command.GetType().Name),
        };

        Decision<IRemoteIntentEvent> Open(RemoteAction action, string arguments, RemoteTerms? terms = null) =>
            Accept<IRemoteIntentEvent>(new StepOpened(
                meta,
                new(command.CommandId, action, meta.At, arguments, Latest?.Intent, terms)
                {
                    Until = (command as Waive)?.Until,
                }));
    }

    // The node cannot read due dates from a PDF, so it keeps the terms of the first statement that names the contract.
    // Only a new contract that the investor has asked for replaces the terms, so those that were read are signed.
    private ImmutableArray<IntentFacts>? PromisedAfter(IntentFacts now)
    {
        var kept = Promised ?? [];
        if (now.Status == IntentStatus.Confirmed
            && (Step ?? Agreed) is { Action: RemoteAction.AcceptInvitation } asked && asked.Before!.Id == now.Id)
            kept = kept.RemoveAll(one => one.Id == now.Id && one.ContractHash != now.ContractHash);
        if (now.Promise is not null && kept.Length < PromisesMax && !kept.Any(one => one.Id == now.Id))
            kept = kept.Add(now);
        return kept.IsEmpty ? null : kept;
    }

    private IEnumerable<IRemoteIntentEvent> Note(Hear heard, EventMeta meta)
    {
        // A former host could state a version or a sum that the present one never reaches.
        if (heard.Facts != Latest || (heard.Supersedes && IsBehind))
            yield return new StatementHeard(
                meta, heard.Facts, !heard.Supersedes && KnowsLess(heard.Facts, heard.Refused));
        if (Step is not null && Step.Id == heard.Answers)
            yield return new StepEnded(meta, null);
    }

    private IEnumerable<IRemoteIntentEvent> Note(Learn learn, EventMeta meta)
    {
        if (learn.Entries is { } entries)
            yield return new EntriesStated(meta, entries);
        foreach (var line in learn.Lines.DistinctBy(line => line.Id).Where(line => !Knows(line)))
            yield return new LineWritten(meta, line);
    }

    private bool Knows(SealedLine line) => Lines?.Any(known => known.Id == line.Id) == true;

    // The version alone would miss a restored lender whose entity has grown again, and one who drops a payment.
    private bool KnowsLess(StatementFacts? facts, Money? refused) => Kept is not null && (facts is null
        || facts.Version < Kept.Version || facts.Acknowledged < (Kept.Acknowledged - refused ?? Kept.Acknowledged));

    private bool ShowsDone(RemoteStep step) => Latest?.Intent is { } now && step.Action switch
    {
        RemoteAction.RequestInvitation => now.Id != step.Before?.Id,
        RemoteAction.AcceptInvitation => now.Terms == step.Terms && now.ContractHash != step.Before!.ContractHash,
        RemoteAction.SignContract => now.Status is IntentStatus.Signed or IntentStatus.Funded or IntentStatus.Settled,
        RemoteAction.ChangeDetails or RemoteAction.WaiveBreach => false,
        _ => now.Id != step.Before!.Id || !Intent.MayEnd(now.Status),
    };

    private static Refusal WrongCurrency(Money amount, Currency currency) =>
        new(Codes.Validation, $"{amount} is not possible: this project takes {currency}.") { Field = "amount" };

    private static Refusal Replaced =>
        new(Codes.Conflict, "This is not the current contract. Read it again.") { Field = "contractHash" };
}
