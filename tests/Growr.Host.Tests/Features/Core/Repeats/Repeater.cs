using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Core.Repeats;

/// <summary>A command that has succeeded, with all that is needed to send it again.</summary>
internal sealed record RecordedCommand(Gate Gate, Caller Sender, string Id, UseCase Command)
{
    public UseCaseInfo Info => UseCaseInfo.Of(Command.GetType());

    public DateTimeOffset ForgottenAt { get; } = Gate.Node.Now + CommandMemory.Kept - TimeSpan.FromHours(1);

    /// <summary>Whether an event or <c>DoneCommands</c> has its ID.</summary>
    public async Task<bool> HasStoredIdAsync()
    {
        var node = Gate.Node;
        var stored = new Call(Gate, Sender, Scope.None) { ClientId = Id }.Command.Value;
        var find = $"SELECT 1 FROM journal WHERE instr(CAST(message AS TEXT), '{stored}') LIMIT 1";
        if (node.Journal.NewestOffset() > 0 && node.Folder.Journal.UseNow(journal => journal.Scalar(find) is not null))
            return true;
        return await Gate.Get<AccountsStore>().DoAsync(db => db.FindAsync<CommandRow>(stored).AsTask()) is not null;
    }
}

/// <summary>
/// Repeats the commands of a story while the story waits: at once, with other arguments, and after the commands that
/// follow, among which are opposites and newer edits.
/// </summary>
internal sealed class Repeater(HashSet<string> mutations)
{
    // Enough for a change and its opposite, or for both admins of an approval.
    private const int PerKind = 2;

    private readonly AsyncLocal<bool> _isRepeating = new();
    private readonly List<(RecordedCommand Sent, List<string> Followers)> _recorded = [];
    private readonly HashSet<(ActorId Sender, string Id)> _ids = [];
    private readonly Dictionary<(string Mutation, Repetition When), string> _faults = [];

    public List<string> Faults() =>
    [
        .. _faults.Where(fault => !RepeatExcuses.All.ContainsKey(fault.Key)).Select(fault => fault.Value),
        .. RepeatExcuses.All.Keys.Except(_faults.Keys).Where(excuse => mutations.Contains(excuse.Mutation))
            .Select(excuse => $"{excuse} needs no excuse"),
        .. mutations.Except(_recorded.Select(first => first.Sent.Info.Name))
            .Select(mutation => $"{mutation} was not carried out"),
    ];

    public async Task AfterAsync(RecordedCommand sent)
    {
        // A guest's command is sent by a job, and an ID of this form by another command. Nodes are not idle then.
        if (_isRepeating.Value || sent.Sender.IsGuest || sent.Id.StartsWith("api:", StringComparison.Ordinal))
            return;
        _isRepeating.Value = true;
        var name = sent.Info.Name;
        var hasOwnId = _ids.Add((sent.Sender.User, sent.Id));
        var due = _recorded.FindAll(first => first.Sent.Gate == sent.Gate && first.Sent.Info is { IsWayIn: false }
            && sent.Gate.Node.Now < first.Sent.ForgottenAt && first.Followers.Count(name.Equals) < PerKind);
        var isNew = mutations.Contains(name) && _recorded.Count(first => first.Sent.Info == sent.Info) < PerKind;
        if (due is [] && !isNew)
            return;

        using var state = await NodeState.ReadAsync(sent.Gate.Node);
        if (isNew)
        {
            _recorded.Add((sent, []));
            await RepeatAsync(sent, Repetition.AtOnce, "at once", state);
            // Strangers have no IDs of their own, so their request is known by all its arguments.
            if (sent.Sender.IsSignedIn && !sent.Info.IsWayIn && OtherArguments.For(sent.Command) is { } other)
                await RepeatAsync(sent with { Command = other }, Repetition.Altered, "with other arguments", state);
            if (hasOwnId && sent is { Sender.IsSignedIn: true, Info.OnRepeat: { } declared })
                await CheckUseOfIdAsync(sent, declared.UsesId, state);
        }
        foreach (var (first, followers) in due)
        {
            followers.Add(name);
            await RepeatAsync(first, Repetition.Later, $"after {name}", state);
        }
    }

    // A command that uses its ID cannot succeed with an invalid one. Any other command stores nothing under its ID.
    private async Task CheckUseOfIdAsync(RecordedCommand sent, bool usesId, NodeState state)
    {
        var name = sent.Info.Name;
        if (usesId && !RepeatExcuses.NeedIdLate.Contains(name))
            await RepeatAsync(sent with { Id = "not an ID" }, Repetition.InvalidId, "with an invalid ID", state);
        else if (!usesId && await sent.HasStoredIdAsync())
            _faults.TryAdd((name, Repetition.InvalidId), $"{name} stores its ID, but its OnRepeat does not say so");
    }

    private async Task RepeatAsync(RecordedCommand sent, Repetition when, string moment, NodeState state)
    {
        if (_faults.ContainsKey((sent.Info.Name, when)))
            return;
        var error = await Record.ExceptionAsync(
            () => sent.Command.EnterAsync(sent.Gate, sent.Sender, sent.Id, default));
        var changes = await state.ChangesAsync();
        if (sent.Info.IsWayIn)
            changes.RemoveAll(RepeatExcuses.TablesOfSigningIn.Contains);
        // A later repeat may be refused, because its sender may have lost the right, or its record may be gone.
        var fault = (when, error) switch
        {
            _ when changes is not [] => $"changes {string.Join(", ", changes)}",
            (_, not (null or RefusedError)) => $"fails with {error}",
            (Repetition.AtOnce, RefusedError) => $"is refused: {error.Message}",
            (Repetition.Altered, null) => "is not refused",
            (Repetition.InvalidId, null) => "succeeds, although its OnRepeat says that it uses its ID",
            _ => null,
        };
        if (fault is not null)
            _faults.Add((sent.Info.Name, when), $"{sent.Info.Name}, repeated {moment}, {fault}");
    }
}

internal enum Repetition
{
    AtOnce,
    Altered,
    InvalidId,
    Later,
}
