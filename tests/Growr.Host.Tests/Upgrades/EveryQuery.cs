using System.Collections;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Exports;
using Growr.Features.Loans;
using Growr.Features.Payments;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Upgrades;

/// <summary>
/// Every query of the API that needs no more than a project, a loan, a payment, a borrower or dates. One person of each
/// role asks it about each of these, and an admin fetches the exports.
/// </summary>
internal sealed class EveryQuery(List<Caller> callers, Dictionary<Type, string[]> values)
{
    // Asking changes what these report, and a month's usage stays with the host.
    private static readonly string[] AboutRequests =
        ["auditLog", "organizationUsage", "monthlyUsage", "newRecoveryKey"];

    public static async Task<EveryQuery> OfAsync(Gate gate)
    {
        var users = await gate.Get<AccountsStore>().DoAsync(db => db.Users
            .Where(user => user.Status == UserStatus.Active && user.Type != UserType.NodeOperator)
            .OrderBy(user => user.CreatedAt).ToListAsync());
        var callers = users.DistinctBy(user => user.Type)
            .Select(user => new Caller(Enum.Parse<Role>($"{user.Type}"), new(user.Id), new(user.TenantId), "test"))
            .ToList();
        var admin = callers.Single(caller => caller.Role == Role.OriginatorAdmin);
        var loans = (await gate.AskAsync(admin, new ListLoans())).Edges.Select(edge => edge.Node).ToList();
        var payments = (await gate.AskAsync(admin, new ListPayments())).Edges.Select(edge => edge.Node);
        Assert.NotEmpty(loans);
        return new(callers, new()
        {
            [typeof(ProjectKey)] = [.. loans.Select(loan => loan.ProjectKey.Value).Distinct()],
            [typeof(LoanKey)] = [.. loans.Select(loan => loan.Key.Value)],
            [typeof(PaymentKey)] = [.. payments.Select(payment => payment.Key.Value)],
            [typeof(ActorId)] = [.. users.Where(user => user.Type == UserType.Borrower).Select(user => user.Id)],
            [typeof(DateOnly)] = [$"{await gate.Node.TodayAsync(admin.Tenant):O}"],
        });
    }

    /// <returns>The answers and refusals, by their questions.</returns>
    public async Task<Dictionary<string, string>> AnswersAsync(Gate gate)
    {
        var questions =
            from query in UseCaseInfo.In(gate.Node.Features)
            where !query.IsCommand && !query.IsSubscription && !AboutRequests.Contains(query.Name)
            from arguments in ArgumentsOf(query)
            from caller in callers
            where query.Access.Act is not { } act || Rights.RefusalOf(caller.Role, act, caller.RightTo(act)) is null
            select (query, arguments, caller);
        var answers = new Dictionary<string, string>();
        foreach (var (query, arguments, caller) in questions)
            answers[$"{query.Name}{arguments.ToJsonString()} of {caller.Role}"] =
                await AnswerAsync(gate, caller, query.Read(arguments));
        foreach (var name in ExportTables.Names)
            answers[$"the export {name}"] = await ExportAsync(gate, name);
        return answers;
    }

    private async Task<string> ExportAsync(Gate gate, string name)
    {
        var admin = callers.Single(caller => caller.Role == Role.OriginatorAdmin);
        var today = await gate.Node.TodayAsync(admin.Tenant);
        var table = await ExportTables.ReadAsync(gate.Admit(admin, Access.To(Act.ReadLoans)), name,
            new(2026, 1, 1), today, default);
        return TextOf(await table.Rows.ToListAsync());
    }

    private static async Task<string> AnswerAsync(Gate gate, Caller caller, UseCase query)
    {
        try { return TextOf(await query.EnterAsync(gate, caller, null, default)); }
        catch (RefusedError refused) when (!refused.Refusal.Retryable) { return refused.Refusal.Code; }
    }

    private static string TextOf(object? value) => value switch
    {
        null or string or Enum or Money or Currency or JsonNode => $"{value}",
        IEnumerable items => $"[{string.Join(", ", items.Cast<object>().Select(TextOf))}]",
        _ when value.GetType().Namespace!.StartsWith("System", StringComparison.Ordinal) => $"{value}",
        _ => TextOf(from property in value.GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance)
                    where property.GetIndexParameters() is [] && property.PropertyType != value.GetType()
                    select $"{property.Name}: {TextOf(property.GetValue(value))}"),
    };

    private IEnumerable<JsonObject> ArgumentsOf(UseCaseInfo query) => query.Type.GetConstructors()[0].GetParameters()
        .Where(parameter => !parameter.IsOptional)
        .Aggregate((IEnumerable<JsonObject>)[[]], (sets, parameter) =>
            from arguments in sets
            from value in parameter.Name == "From" ? ["2026-01-01"] : ValuesOf(parameter)
            select With(arguments, parameter, value));

    private string[] ValuesOf(ParameterInfo parameter) => values.GetValueOrDefault(parameter.ParameterType, []);

    private static JsonObject With(JsonObject arguments, ParameterInfo parameter, string value)
    {
        var longer = arguments.DeepClone().AsObject();
        longer[JsonNamingPolicy.CamelCase.ConvertName(parameter.Name!)] = value;
        return longer;
    }
}
