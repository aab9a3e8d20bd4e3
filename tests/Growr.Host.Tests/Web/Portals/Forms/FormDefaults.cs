using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Features.Core;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Web.Portals;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>
/// Sends forms as somebody does who fills in only what is required. Each command is stopped before the gate, and
/// compared with what the API makes of the required arguments alone.
/// </summary>
internal sealed class FormDefaults
{
    private static readonly Trap Commands = new();
    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();

    /// <summary>By the path of an argument, or by the name of a form; null for a form that sent a command.</summary>
    private readonly SortedDictionary<string, string?> _findings = [];

    /// <summary>What form-defaults.txt does not explain, and what it explains in vain.</summary>
    public IEnumerable<string> Faults()
    {
        var file = Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Web/Portals/Forms/form-defaults.txt");
        var explained = File.ReadLines(file).Where(line => line is not ("" or ['#', ..])).ToList();
        var found = _findings.Where(one => one.Value is not null).ToList();
        foreach (var (name, finding) in found.Where(one => !explained.Exists(line => Covers(line, one.Key))))
            yield return $"{name}: {finding}";
        foreach (var line in explained.Where(line => !found.Exists(one => Covers(line, one.Key))))
            yield return $"{line}: remove it from form-defaults.txt";

        static bool Covers(string line, string name) => $"{name}.".StartsWith($"{line}.", StringComparison.Ordinal);
    }

    public async Task CompareAsync(PageClient person, string place, ShownForm form, string name)
    {
        var id = form.Inputs.Single(one => one.Name == FormTokens.Field).Value!.Split('.')[0];
        var (command, page) = await Commands.CatchAsync(id, () => person.SendAsync(place, form.Filled(Least)));
        if (command is null && form.Inputs.Exists(one => Needed(one) is not null))
            (command, page) = await Commands.CatchAsync(
                id, () => person.SendAsync(place, form.Filled(one => Needed(one) ?? Least(one))));
        if (command is null)
        {
            _findings.TryAdd(name, $"sends no command: {page.Status} {FormWalk.ProblemIn(page)}");
            return;
        }
        _findings[name] = null;
        var info = UseCaseInfo.Of(command.GetType());
        foreach (var (path, difference) in Differences(info.Name, command, info.Read(RequiredOf(command))))
            _findings.TryAdd(path, $"{difference} ({name})");
    }

    /// <summary>For a list that begins empty, and for a field that only some choices require.</summary>
    private static string? Needed(ShownForm.Input input) => input.Value is not "" ? null : input.Name switch
    {
        "amount" or "total" => "6000",
        "interestRate" => "9",
        "reference" => "least",
        "days" => "2027-06-30 100",
        _ => input.FirstChoice,
    };

    private static string? Least(ShownForm.Input input) =>
        input is not { IsTyped: true, IsRequired: true, Value: "" or null } ? null : input.Type switch
        {
            "file" => null,
            "decimal" => "10",
            "numeric" => "6",
            "date" => "2026-01-12",
            "tel" => "+254700000999",
            "email" => "least@ahero.example",
            "url" => "https://ahero.example",
            _ => "least",
        };

    private static JsonObject RequiredOf(object record) => new(
        from property in FieldsOf(record)
        let value = property.GetValue(record)
        where IsRequired(property) || IsInput(value)
        select KeyValuePair.Create(NameOf(property), IsInput(value) ? RequiredOf(value!) : JsonOf(value)));

    private static IEnumerable<(string Path, string Difference)> Differences(string path, object form, object api)
    {
        foreach (var property in FieldsOf(form))
        {
            var (name, sent, usual) = ($"{path}.{NameOf(property)}", property.GetValue(form), property.GetValue(api));
            if (IsInput(sent))
                foreach (var difference in Differences(name, sent!, usual!))
                    yield return difference;
            else if (!IsRequired(property) && !(usual is null && IsData(property, sent))
                && !JsonNode.DeepEquals(JsonOf(sent), JsonOf(usual)))
                yield return (name, $"the form sends {TextOf(sent)}, and the API takes {TextOf(usual)}");
        }
    }

    // These say which record, money or day a form is about, and so are no choice that somebody could overlook.
    private static bool IsData(PropertyInfo property, object? value) =>
        value is string or Money || IdAttribute.IsId(property) || property.Name is "ExpectedVersion" or "ValueDate";

    private static bool IsInput(object? value) =>
        value is not Currency && value?.GetType().GetMethod("<Clone>$") is not null;

    private static IEnumerable<PropertyInfo> FieldsOf(object record) =>
        record.GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(one => one.CanWrite);

    private static bool IsRequired(PropertyInfo property) => property.IsDefined(typeof(RequiredMemberAttribute))
        || property.ReflectedType!.GetConstructors().SelectMany(constructor => constructor.GetParameters())
            .Any(parameter => parameter.Name == property.Name && !parameter.HasDefaultValue);

    private static string NameOf(PropertyInfo property) => JsonNamingPolicy.CamelCase.ConvertName(property.Name);

    private static JsonNode? JsonOf(object? value) => JsonSerializer.SerializeToNode(value, Wire);

    private static string TextOf(object? value) => JsonOf(value)?.ToJsonString() ?? "nothing";

    /// <summary>Stops the commands of the forms that it is told of, on any node of this process.</summary>
    private sealed class Trap : IObserver<KeyValuePair<string, object?>>
    {
        private readonly ConcurrentDictionary<string, UseCase?> _caught = [];

        public Trap() => FormTrace.Commands.Subscribe(this);

        public async Task<(UseCase?, PageClient.Shown)> CatchAsync(string form, Func<Task<PageClient.Shown>> send)
        {
            _caught[form] = null;
            var page = await send();
            _caught.TryRemove(form, out var command);
            return (command, page);
        }

        public void OnNext(KeyValuePair<string, object?> value)
        {
            if (!_caught.ContainsKey(value.Key))
                return;
            _caught.TryUpdate(value.Key, (UseCase)value.Value!, comparisonValue: null);
            throw new RefusedError(Codes.Conflict, "A test has stopped this command.");
        }

        public void OnError(Exception error) => throw error;

        public void OnCompleted() => _caught.Clear();
    }
}
