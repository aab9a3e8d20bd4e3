using GraphQL.Types;
using Growr.Actors.Common;
using Growr.Host.Tests.Web.Api;

namespace Growr.Benchmarks.Everything;

/// <summary>Fields that nothing else has asked get made-up arguments, so that their refusal is timed.</summary>
internal static class Guesses
{
    public static async Task TimeAsync(TimedLender lender)
    {
        await lender.RenewAsync();
        var asked = lender.Timings.Rows.Values.Select(row => row.Subject).ToHashSet();
        foreach (var field in Fields.All.Where(one => !asked.Contains(one.Name) && lender.Timings.Wants(RowOf(one))))
            foreach (var person in TimedLender.Readers)
            {
                var call = SchemaCall.Of(Fields.KindOf(field), field, id: Ids.NewRandom(), command: Ids.NewRandom());
                var outcome = await lender.Timings.TimeAsync(field.Name, RowOf(field), async () =>
                    await lender.AskAsync(person, call.Query, call.Variables) is var answer && answer.Refusal is null
                        ? answer with { Refusal = "answered" }
                        : answer);
                if (outcome.Refusal != Codes.Forbidden) break;
            }
    }

    private static string RowOf(FieldType field) => $"{field.Name} with made-up arguments";
}
