using System.Text.Json.Nodes;
using Growr.Actors.Lending;

namespace Growr.Features.Registers;

/// <summary>What lists, searches and sums need of a loan.</summary>
/// <param name="Key">Of the loan.</param>
/// <param name="ProjectKey">Its project.</param>
/// <param name="UserDid">The borrower's name in that project.</param>
/// <param name="Status">As it stands.</param>
/// <param name="ContractAmount">What was agreed.</param>
/// <param name="Repaid">Of principal, interest and charges.</param>
/// <param name="Outstanding">Everything owed.</param>
/// <param name="OutstandingPrincipal">Of what was lent.</param>
/// <param name="Recovered">After it was written off.</param>
/// <param name="DaysPastDue">0 for one that is not late.</param>
/// <param name="AppliedOn">When it was applied for.</param>
/// <param name="IsPaidOut">Whether the borrower got the money.</param>
/// <param name="IsRescheduledNotCured">Whether it has another plan and is not trusted again yet.</param>
/// <param name="NextDueOn">The day of the oldest instalment that is not paid; null when nothing is due any
/// more.</param>
internal sealed record LoanEntry(
    LoanKey Key,
    ProjectKey ProjectKey,
    string UserDid,
    LoanStatus Status,
    Money ContractAmount,
    Money Repaid,
    Money Outstanding,
    Money OutstandingPrincipal,
    Money Recovered,
    int DaysPastDue,
    DateOnly AppliedOn,
    bool IsPaidOut,
    bool IsRescheduledNotCured,
    DateOnly? NextDueOn
)
{
    /// <summary>Whether it ran before its organization came here.</summary>
    public bool IsImported { get; init; }

    /// <summary>As in <see cref="LoanView.WrittenOffPrincipal"/>; rows do not have it.</summary>
    public Money? WrittenOffPrincipal { get; init; }

    /// <summary>Whether its row, which is from the end of yesterday at best, can differ from the loan today.</summary>
    public bool AgesBy(DateOnly? today) => Status == LoanStatus.WrittenOff || DaysPastDue > 0 || NextDueOn < today;

    /// <summary>With the figures of the loan as it is today.</summary>
    public LoanEntry With(LoanView loan) => this with
    {
        Outstanding = loan.OutstandingAmount,
        DaysPastDue = loan.DaysPastDue,
        WrittenOffPrincipal = loan.WrittenOffPrincipal,
    };

    /// <summary>A row of the organization's loan book.</summary>
    public static LoanEntry Of(JsonObject row)
    {
        var (currency, status) = (Currency.Parse(row.Text("currency")), row.Code<LoanStatus>("status"));
        return new LoanEntry(
            new LoanKey(row.Text("key")),
            new ProjectKey(row.Text("projectKey")),
            row.Text("userDid"),
            status,
            row.Amount("contractAmount", currency),
            row.Amount("repaidAmount", currency),
            row.Amount("outstandingAmount", currency),
            row.Amount("outstandingPrincipal", currency),
            row.Amount("recoveredAfterWriteOff", currency),
            row["daysPastDue"]!.GetValue<int>(),
            row.Day("appliedOn"),
            row["disbursement"] is not null,
            row["isRescheduledNotCured"]!.GetValue<bool>(),
            status is LoanStatus.Disbursed or LoanStatus.Defaulted ? NextDueOf(row) : null
        )
        {
            IsImported = row["opening"] is not null && status != LoanStatus.Cancelled,
        };
    }

    private static DateOnly? NextDueOf(JsonObject row) =>
        row["schedule"]
            ?.AsArray()
            .OfType<JsonObject>()
            .Where(line =>
                line["settledOn"] is null && Parts.Any(part => line.Text(part).Any(c => c is >= '1' and <= '9'))
            )
            .Select(line => (DateOnly?)line.Day("due"))
            .Min();

    private static readonly string[] Parts = ["principal", "interest", "fee", "penalty"];
}
