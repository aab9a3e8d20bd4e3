using System.Text.Json;
using System.Text.Json.Nodes;

namespace Growr.Features.Core;

/// <summary>
/// One thing that people can ask of the node. A use case is a record of its arguments with the code that answers it.
/// It runs through <see cref="Gate"/> and in no other way. Each one is a field of the API: its name, arguments and
/// answer are the field's, and its comments are the field's descriptions.
/// </summary>
internal abstract record UseCase
{
    /// <summary>Never the arguments: they may be secrets.</summary>
    public sealed override string ToString() => GetType().Name;

    /// <summary>The arguments as a program has sent them; null for a page, which sends every field.</summary>
    internal JsonObject? GivenFields { get; init; }

    /// <summary>For the few whose defaults depend on what a client left out of an argument.</summary>
    internal virtual UseCase WithDefaults(JsonObject given) => this;

    /// <summary>Has the gate run it. What answers is visible to nobody else.</summary>
    internal Task<object?> EnterAsync(Gate gate, Caller caller, string? commandId, CancellationToken stop) =>
        gate.PassAsync(UseCaseInfo.Of(GetType()), caller, this, AnswerAsync, commandId, stop);

    /// <summary>False also for an argument that was sent as null.</summary>
    private protected bool IsOmitted(string argument) => GivenFields?.ContainsKey(argument) == false;

    private protected abstract Task<object?> AnswerAsync(Call call);
}

/// <summary>A use case with one answer.</summary>
internal abstract record UseCase<TAnswer> : UseCase
{
    /// <exception cref="RefusedError">The answer is no.</exception>
    protected abstract Task<TAnswer> RunAsync(Call call);

    private protected override async Task<object?> AnswerAsync(Call call) => await RunAsync(call);
}

/// <summary>Reads, and changes nothing that matters.</summary>
internal abstract record Query<TAnswer> : UseCase<TAnswer>;

/// <summary>Reads one page of a list.</summary>
internal abstract record ListQuery<TPage> : Query<TPage>, IPaging
{
    /// <summary>How many items, 1 to 100.</summary>
    [System.ComponentModel.DefaultValue(Paging.SizeDefault)]
    public int First { get; init; } = Paging.SizeDefault;

    /// <summary>`endCursor` of the page before.</summary>
    public string? After { get; init; }
}

/// <summary>Changes something, once for each command ID. It counts against quotas, and the audit log has it.</summary>
internal abstract record Command<TAnswer> : UseCase<TAnswer>
{
    /// <summary>
    /// Answers the repeat of a command that was carried out in full, and changes nothing. It follows the receipt, which
    /// was written as <see cref="OnRepeatAttribute"/> says, or by an older release.
    /// </summary>
    protected virtual Task<TAnswer> RepeatAsync(Call call) => call.Receipt switch
    {
        { Answer: { } kept } => Task.FromResult(JsonSerializer.Deserialize<TAnswer>(kept)!),
        { UsesId: true } => RunAsync(call),
        _ => throw new RefusedError(RepeatedCommand.AlreadyDone),
    };

    private protected sealed override async Task<object?> AnswerAsync(Call call) =>
        await (call.Receipt is null ? RunAsync(call) : RepeatAsync(call));
}

/// <summary>A command for those who are not signed in. A repeat within two minutes gets the same answer.</summary>
[Anyone]
internal abstract record WayIn<TAnswer> : Command<TAnswer>;

/// <summary>Marks a command that ignores a session, so that the sender's own office never reads of it.</summary>
internal interface IAnonymous;

/// <summary>Goes on answering, for as long as the caller listens.</summary>
internal abstract record Subscription<TValue> : UseCase
{
    protected abstract IAsyncEnumerable<TValue> FollowAsync(Call call, CancellationToken stop);

    private protected sealed override Task<object?> AnswerAsync(Call call) =>
        Task.FromResult<object?>(FollowAsync(call, CancellationToken.None));
}
