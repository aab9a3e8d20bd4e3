using System.Text.Json;
using Growr.Actors.Tenancy;

namespace Growr.Features.Core;

/// <summary>
/// Notes one command in the audit log. Of somebody who is not signed in only what succeeded is noted, because strangers
/// could fill the log. Of the arguments only IDs are noted, and only when there was something by that ID.
/// </summary>
/// <param name="log">The audit log.</param>
/// <param name="info">What kind of command it is.</param>
/// <param name="caller">Who sent it.</param>
/// <param name="asked">Null if its arguments could not be read.</param>
internal sealed class Audited(AuditLog log, UseCaseInfo info, Caller caller, UseCase? asked)
{
    /// <inheritdoc cref="Call.WithAudit"/>
    public List<Sql> Beside { get; } = [];

    /// <summary>Takes the place of what the arguments show, if the command succeeds.</summary>
    public AuditNote? Note { get; set; }

    public async Task<object?> RunAsync(Func<Task<object?>> act)
    {
        object? answer;
        try
        {
            answer = await act();
        }
        catch (Exception fault) when (caller.IsSignedIn)
        {
            await (fault is RefusedError refused
                ? log.RefuseAsync(caller.Tenant, caller.Actor, info.Name, refused.Refusal.Code, Reason)
                : log.RefuseAsync(caller.Tenant, caller.Actor, info.Name, AuditLog.Failed));
            throw;
        }
        if (caller.IsSignedIn)
            await NoteAsync(answer);
        else if (UserIn(answer) is { } user)
            await log.AppendAsync(user.Tenant, user.Id, info.Name, null, AuditLog.Done);
        return answer;
    }

    private async Task NoteAsync(object? answer)
    {
        // What the client named by an ID, or else what came to be.
        var target = Note?.Target
            ?? info.IdArguments.Select(argument => IdIn(argument.GetValue(asked))).OfType<string>().FirstOrDefault()
            ?? IdIn(Member(answer, "Key")) ?? IdIn(Member(answer, "Id")) ?? UserIn(answer)?.Id.Value;
        var reason = Note?.Reason ?? Reason;
        await log.AppendAsync(caller.Tenant, caller.Actor, info.Name, target, AuditLog.Done, reason, Beside);
        // An operator belongs to no organization. The one that is concerned reads of it, too.
        if (caller.Role == Role.NodeOperator && OrganizationIn(answer) is { } concerned)
            await log.AppendAsync(concerned, caller.Actor, info.Name, target, AuditLog.Done, reason);
    }

    /// <summary>One of a few reasons that the command takes; never what somebody typed.</summary>
    private string? Reason => CodeOf(Member(asked, "Reason") as Enum);

    public static string? CodeOf(Enum? reason) =>
        reason is null ? null : JsonNamingPolicy.SnakeCaseUpper.ConvertName($"{reason}");

    /// <summary>The organization that an answer shows, or that of the person it shows.</summary>
    private static TenantId? OrganizationIn(object? answer) => answer is IAuditedOrganization organization
        ? organization.Id
        : Member(UserIn(answer) ?? answer, "OrganizationId") as TenantId?;

    private static IAuditedPerson? UserIn(object? answer) => Member(answer, "User") as IAuditedPerson;

    private static object? Member(object? record, string name) => record?.GetType().GetProperty(name)?.GetValue(record);

    private static string? IdIn(object? value) => value?.ToString() is var text && Ids.IsValid(text) ? text : null;
}
