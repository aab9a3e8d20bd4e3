using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Loans;
using Growr.Host.Run;

namespace Growr.Host.Tests.Simulation;

// LIMIT: it reads around the repeat of a refused command, so it misses a change that only the first refusal makes.
/// <summary>A refusal changes nothing that any role can read, the audit log aside.</summary>
internal static class RefusalLaw
{
    // The last differs at each call, and the others note the attempt. Sole decisions hold the audit log's typed text.
    private static readonly string[] Changing =
        ["auditLog", "soleDecisions", "monthlyUsage", "organizationUsage", "newRecoveryKey"];

    private static readonly UseCaseInfo[] Queries =
    [
        .. UseCaseInfo.In(Composition.Features)
            .Where(info => info is { IsCommand: false, IsSubscription: false } && !Changing.Contains(info.Name))
            // Papers are dear, and only word what the other answers have.
            .Where(info => !info.Type.IsAssignableTo(typeof(Query<DocumentView>))),
    ];

    // Reading everything is dear, so one run of the tests tries each kind of refusal until it has passed once.
    private static readonly ConcurrentDictionary<(Type Command, string Words, bool HasStored), bool> Passed = [];

    public static async Task RunAsync(Play play, Office office, Order order, Refusal refusal, bool hasStored)
    {
        var kind = (order.Command.GetType(), string.Concat(refusal.Message.Take(40).Where(char.IsLetter)), hasStored);
        // An erasure that waits has no receipt to answer with, so a refusal tells of its proposal.
        if (Passed.ContainsKey(kind) || refusal.Message.Contains("waits for approval", StringComparison.Ordinal))
            return;
        var before = await ReadAsync(play, office);
        if (await Office.IsAcceptedAsync(() => office.EnterAsync(order)))
            throw new FailedCheckException("a refusal", $"{order.Command} got \"{refusal.Message}\", but only once");
        var after = await ReadAsync(play, office);
        FailedCheckException.ThrowIfAny("a refusal",
            from path in before.Keys.Union(after.Keys)
            where before.GetValueOrDefault(path) != after.GetValueOrDefault(path)
            select $"{order.Command} got \"{refusal.Message}\", and {path} went from "
                + $"{before.GetValueOrDefault(path)} to {after.GetValueOrDefault(path)}");
        Passed[kind] = true;
    }

    /// <summary>
    /// After the story, an office sends its last command of each kind again as a new one, and once more with amounts
    /// that are far too large. What is accepted no longer matters.
    /// </summary>
    public static async Task ProvokeAsync(Office office)
    {
        // Wrong codes of strangers would lock the other stories of the node out.
        var signedIn = office.Done.Where(order => order.By.IsSignedIn);
        foreach (var order in signedIn.Reverse().DistinctBy(one => one.Command.GetType()).ToList())
        {
            await office.TryAsync(order);
            await office.TryAsync(order with { Command = (UseCase)Inflated(order.Command) });
        }
    }

    private static object Inflated(object record)
    {
        var copy = record.GetType().GetMethod("<Clone>$")!.Invoke(record, [])!;
        foreach (var property in record.GetType().GetProperties().Where(property => property.CanWrite))
            property.SetValue(copy, property.GetValue(record) switch
            {
                Money amount => (amount.Units() * 1_000).Kes(),
                string text when property.Name is "Proof" or "Reference" => $"AGAIN{text}",
                { } part when part.GetType().GetMethod("<Clone>$") is not null => Inflated(part),
                var other => other,
            });
        return copy;
    }

    private static async Task<Dictionary<string, string?>> ReadAsync(Play play, Office office)
    {
        var admin = office.IsStrict ? await office.PuppetAsync() : office.Admin;
        await office.Host.IdleAsync();
        var read = new Dictionary<string, string?>();
        foreach (var (reader, subjects) in ReadersOf(play, office, admin))
            foreach (var query in QueriesOf(reader))
                foreach (var arguments in ArgumentsOf(query, subjects))
                {
                    var name = $"{query.Name}{arguments.ToJsonString()} for {reader.Role} {reader.User}";
                    object? answer = null;
                    await Office.IsAcceptedAsync(
                        async () => answer = await office.Host.Gate.RunAsync(reader, query, arguments, null, default));
                    foreach (var (path, value) in Leaves.Of(name, answer))
                        read[path] = $"{value}";
                }
        var books = office.Host.Gate.Node.BooksOf(office.Tenant);
        await books.CaughtUpAsync();
        foreach (var kind in books.Handles.GroupBy(book => book.Kind.Name))
            read[$"the length of the books {kind.Key}"] = $"{kind.Sum(book => (long)book.Read().LengthBlocks)}";
        return read;
    }

    /// <summary>One person of each role, with the keys that she asks about. The borrower is first, because her look
    /// at her record can renew a credential.</summary>
    private static IEnumerable<(Caller Reader, object[] Subjects)> ReadersOf(Play play, Office office, Caller admin) =>
    [
        .. play.Borrowers.TakeLast(1).Select(one => (one.Person[office].Caller, (object[])[one.Loan[office]])),
        (admin, [.. office.Projects, .. play.Borrowers.TakeLast(2).Select(borrower => borrower.Loan[office])]),
        .. office.Agents.Values.Take(1).Select(agent => (agent, Array.Empty<object>())),
        .. play.Investors.Where(one => one != play.Fund?.Investor).Take(1).Select(one => one.Contract[office])
            .Select(contract => (contract.Caller, (object[])[office.Project, contract.Id])),
    ];

    private static IEnumerable<UseCaseInfo> QueriesOf(Caller reader) =>
        Queries.Where(query => query.Access.Act is not { } act || reader.RightTo(act) != Scope.None);

    /// <summary>A query is asked if it needs no argument, or only the key of a loan, project or contract.</summary>
    private static IEnumerable<JsonObject> ArgumentsOf(UseCaseInfo query, object[] subjects) =>
        query.Type.GetConstructors()[0].GetParameters().Where(one => !one.IsOptional).ToList() switch
        {
            [] => [[]],
            [var key] => subjects.Where(key.ParameterType.IsInstanceOfType).Select(subject => Argument(key, subject)),
            _ => [],
        };

    private static JsonObject Argument(ParameterInfo key, object value) =>
        new() { [char.ToLowerInvariant(key.Name![0]) + key.Name[1..]] = $"{value}" };
}
