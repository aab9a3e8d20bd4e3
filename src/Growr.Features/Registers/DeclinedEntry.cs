using System.Text.Json.Nodes;

namespace Growr.Features.Registers;

/// <summary>Applications that came to nothing, as a row of the loan book has them.</summary>
/// <param name="Key">Of the application.</param>
/// <param name="ProjectKey">Its project.</param>
/// <param name="Amount">Asked for.</param>
/// <param name="Row">The whole row.</param>
internal sealed record DeclinedEntry(LoanKey Key, ProjectKey ProjectKey, Money Amount, JsonObject Row)
{
    public static DeclinedEntry Of(JsonObject row) =>
        new(
            new LoanKey(row.Text("key")),
            new ProjectKey(row.Text("projectKey")),
            row.Amount("amount", Currency.Parse(row.Text("currency"))),
            row
        );
}
