using System.Text.Json.Nodes;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Repeats;
using Growr.Node.Hosting;

namespace Growr.Features.Core;

/// <summary>
/// The one way into the node for every kind of client, and the one place where rights, quotas, repeats and the audit
/// log are handled.
/// </summary>
internal sealed class Gate(
    IServiceProvider services, GrowrNode node, AuditLog log, SignInLimit signIns, CommandReceipts receipts,
    RepeatGuard repeats)
{
    public GrowrNode Node => node;

    public RunningChanges Running { get; } = new();

    /// <summary>Gets each command that has succeeded, with its ID, before its sender gets the answer.</summary>
    public Func<Caller, string, UseCase, Task>? Observer { get; set; }

    /// <summary>A service that a feature has added.</summary>
    public T Get<T>() where T : notnull => services.Get<T>();

    /// <exception cref="RefusedError">The answer is no.</exception>
    public async Task<T> AskAsync<T>(Caller caller, Query<T> query, CancellationToken stop = default) =>
        (T)(await query.EnterAsync(this, caller, commandId: null, stop))!;

    /// <param name="caller">Who does it.</param>
    /// <param name="commandId">The client's own ID for it, by which a repeat is known.</param>
    /// <param name="command">What is done.</param>
    /// <param name="stop">Ends the waiting, not the change.</param>
    /// <exception cref="RefusedError">The answer is no.</exception>
    public async Task<T> DoAsync<T>(
        Caller caller, string commandId, Command<T> command, CancellationToken stop = default) =>
        (T)(await command.EnterAsync(this, caller, commandId, stop))!;

    /// <summary>Runs any use case with arguments as people type them.</summary>
    /// <returns>Its answer; of a subscription the <see cref="IAsyncEnumerable{T}"/> of its values.</returns>
    /// <exception cref="RefusedError">The answer is no.</exception>
    public Task<object?> RunAsync(
        Caller caller, UseCaseInfo info, JsonObject arguments, string? commandId, CancellationToken stop)
    {
        UseCase asked;
        try
        {
            asked = info.Read(arguments);
        }
        catch (RefusedError unread)
        {
            // Somebody without the right hears that first, and the attempt is counted and noted like any other.
            return PassAsync(info, caller, null, _ => Task.FromException<object?>(unread), commandId, stop);
        }
        return asked.EnterAsync(this, caller, commandId, stop);
    }

    /// <summary>Runs work on a file that comes or leaves as a stream, and so is not a record of arguments.</summary>
    /// <param name="caller">Who does it.</param>
    /// <param name="use">What it is.</param>
    /// <param name="work">When it has returned, it is in the audit log, and its answer may leave.</param>
    /// <param name="isDone">False for an answer that only says what would happen.</param>
    /// <exception cref="RefusedError">The answer is no.</exception>
    public async Task<T> HandleFileAsync<T>(
        Caller caller, FileUse use, Func<Call, Task<T>> work, Func<T, bool>? isDone = null)
    {
        using var running = use.IsChange ? Running.Begin(caller.Tenant) : null;
        node.RequireNotMoved(caller.Tenant);
        await node.RequireOpenAsync(caller.Tenant);
        await node.BooksRebuiltAsync(caller, use.Access);
        if (use.IsChange)
        {
            node.RequireAcceptedDate();
            await RequireMayWorkAsync(caller);
            await TakeQuotaAsync(caller);
        }
        T answer;
        try
        {
            answer = await work(Admit(caller, use.Access, use.IsChange));
        }
        catch (Exception fault) when (caller.IsSignedIn && fault is not INotBegun)
        {
            // What a repeat can fix is not a refusal: some rows may have been taken.
            await log.RefuseAsync(caller.Tenant, caller.Actor, use.Name,
                fault is RefusedError { Refusal: { Retryable: false } refusal } ? refusal.Code : AuditLog.Failed);
            throw;
        }
        if (isDone?.Invoke(answer) != false)
            await log.AppendAsync(caller.Tenant, caller.Actor, use.Name, use.Target, AuditLog.Done,
                Audited.CodeOf(use.Reason));
        return answer;
    }

    /// <summary>For reading what an answer leads to, with the right that its own query needs.</summary>
    /// <exception cref="RefusedError">The caller has none.</exception>
    public Call Admit(Caller caller, Access access)
    {
        caller = Placed(caller);
        return new(this, caller, ScopeOf(caller, access));
    }

    /// <summary>The caller, with what follows from the kind of their organization.</summary>
    public Caller Placed(Caller caller) =>
        node.FindOrganization(caller.Tenant) is { IsFund: true } ? caller with { IsOfFund = true } : caller;

    private Call Admit(Caller caller, Access access, bool isChange) =>
        isChange && access.Act is { } act && Rights.OnlyReads(caller.Role, act, IsVoter(caller))
            ? throw new RefusedError(Codes.Forbidden, "Your account can only read. Ask an admin to make this change.")
            : Admit(caller, access);

    private bool IsVoter(Caller caller) =>
        caller.Role == Role.Auditor && node.FindOrganization(caller.Tenant)?.Committee?.Has(caller.User) == true;

    /// <summary>How far the caller's right goes.</summary>
    /// <exception cref="RefusedError">The caller has none.</exception>
    public static Scope ScopeOf(Caller caller, Access access)
    {
        if (access.NeedsSession && !caller.IsSignedIn)
            throw new RefusedError(Codes.Unauthenticated, "Sign in first.");
        if (caller.Key?.RefusalOf(access.ForKeys) is { } beyondKey)
            throw new RefusedError(beyondKey);
        // Its owner cannot sign in then, and so cannot revoke it.
        if (caller is { Key: not null, IsSuspended: true })
            throw new RefusedError(Suspension.Refusal);
        if (caller.IsLimited && access.Act is not null)
            throw new RefusedError(Codes.Forbidden, "Set up a second factor first, with `beginSecondFactor`.");
        if (access.Act is not { } act)
            return Scope.Self;
        if (Rights.RefusalOf(caller.Role, act, caller.RightTo(act)) is { } refusal)
            throw new RefusedError(refusal);
        return caller.IsSuspended && !access.StaysOpen
            ? throw new RefusedError(Suspension.Refusal)
            : caller.RightTo(act);
    }

    internal async Task<object?> PassAsync(
        UseCaseInfo info, Caller caller, UseCase? asked, Func<Call, Task<object?>> answer, string? commandId,
        CancellationToken stop)
    {
        using var span = Tracing.Begin(info.Name);
        using var running = info.IsCommand ? Running.Begin(caller.Tenant) : null;
        if (caller.Site is not null && info.IsWayIn && !info.Type.IsDefined(typeof(UnderOwnNameAttribute), false))
            throw new RefusedError(Codes.Forbidden, $"Do this at {node.Settings.PublicUrl}.");
        if (!info.IsOpenAfterMove)
            node.RequireNotMoved(caller.Tenant);
        await node.RequireOpenAsync(caller.Tenant);
        if (!(info.IsCommand && info.IsEssential))
            await node.BooksRebuiltAsync(caller, info);
        if (caller.Session is not null && info.Type.IsAssignableTo(typeof(IAnonymous)))
            caller = Caller.Public with { From = caller.From, Language = caller.Language };
        var audited = info.IsCommand ? new Audited(log, info, caller, asked) : null;
        var requestId = info is { IsCommand: true, IsWayIn: false } && caller.IsSignedIn && asked is not null
            ? receipts.IdOf(caller, info, commandId, Node.FindOrganization(caller.Tenant)?.GoingBack)
            : null;
        if (audited is null)
            return await AnswerAsync();
        if (info.NeedsDate)
            node.RequireAcceptedDate();
        if (info is { NeedsDate: true, IsEssential: false })
            await RequireMayWorkAsync(caller);
        if (!info.IsEssential)
            await TakeQuotaAsync(caller);
        var outcome = await (requestId is null
            ? audited.RunAsync(AnswerAsync)
            : repeats.InTurnAsync(requestId, () => audited.RunAsync(AnswerAsync), stop));
        if (Observer is { } observer)
            await observer(caller, commandId!, asked!);
        return outcome is IPersonalAnswer personal && !caller.KnowsPeople ? personal.WithoutPersonalData() : outcome;

        Task<object?> AnswerAsync()
        {
            var admitted = Admit(caller, info.Access, info.IsCommand);
            var call = admitted with { Asked = asked, ClientId = commandId, Stop = stop };
            if (audited is not null && caller.IsSignedIn)
                call = call with { Audit = audited };
            return info.TakesSecret ? signIns.ThroughAsync(caller, () => OnceAsync(call)) : OnceAsync(call);
        }

        Task<object?> OnceAsync(Call call) =>
            requestId is not null && info.GetsReceipt ? repeats.RunAsync(requestId, call, answer) : answer(call);
    }

    private async Task RequireMayWorkAsync(Caller caller)
    {
        foreach (var guard in Get<IEnumerable<IWorkGuard>>())
            await guard.RequireMayWorkAsync(caller.Tenant);
    }

    // What a quota refuses is not noted: the log would grow by it.
    private async Task TakeQuotaAsync(Caller caller)
    {
        if (await node.Tenancy.Quotas.TakeCommandAsync(caller.Tenant) is { } full)
            throw new RefusedError(full);
    }
}
