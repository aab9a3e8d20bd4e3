using GraphQL;
using GraphQL.Types;

namespace Growr.Benchmarks.Everything;

/// <summary>Each reader asks each query for whose arguments there are values: plainly, and with each option.</summary>
internal static class Queries
{
    public static async Task TimeAsync(TimedLender lender)
    {
        foreach (var field in Fields.Queries)
        {
            var arguments = (field.Arguments ?? []).ToLookup(IsRequired);
            if (!arguments[true].All(one => ValuesOf(lender, one).Any())) continue;
            var required = string.Concat(
                arguments[true].Select(one => $" {one.Name}: {ValuesOf(lender, one).First()}"));
            var options = arguments[false].SelectMany(one => ValuesOf(lender, one), (one, value) =>
                (Name: IsEnum(one) ? $"({one.Name}: {value})" : $"({one.Name})", Text: $" {one.Name}: {value}"));
            foreach (var person in TimedLender.Readers)
                foreach (var option in options.Prepend((Name: "", Text: "")))
                {
                    var row = $"{person} {field.Name}{option.Name}";
                    if (!lender.Timings.Wants(row)) continue;
                    var document = Fields.DocumentOf(field, required + option.Text);
                    await lender.Timings.TimeAsync(field.Name, row, () => lender.AskAsync(person, document));
                }
        }
    }

    private static IEnumerable<string> ValuesOf(TimedLender lender, QueryArgument argument) =>
        argument.ResolvedType!.GetNamedType() switch
        {
            EnumerationGraphType names => names.Values.Select(one => one.Name),
            BooleanGraphType => ["true"],
            _ when lender.Values.TryGetValue(argument.Name, out var value) => [Fields.Literal(value)],
            _ => [],
        };

    private static bool IsRequired(QueryArgument argument) =>
        argument is { ResolvedType: NonNullGraphType, DefaultValue: null };

    private static bool IsEnum(QueryArgument argument) => argument.ResolvedType!.GetNamedType() is EnumerationGraphType;
}
