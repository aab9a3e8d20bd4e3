using System.Text.Json.Nodes;
using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Funding;

/// <summary>Your investment through one source of a project; `fundingEntries` lists its movements.</summary>
/// <param name="OrganizationId">ID of the organization that lends.</param>
/// <param name="Organization">Name of the organization.</param>
/// <param name="ProjectKey">Key of the project.</param>
/// <param name="SourceId">ID of the source that the capital came through; null if it is not assigned yet.</param>
/// <param name="PaidIn">Confirmed money that you paid in, donations included.</param>
/// <param name="Returned">Capital that was paid back.</param>
/// <param name="Yield">Yield that was paid.</param>
/// <param name="IsSandbox">Whether the organization is a sandbox, which moves no real money.</param>
internal sealed record Position(TenantId OrganizationId, string Organization, ProjectKey ProjectKey, string? SourceId, Money PaidIn, Money Returned, Money Yield, bool IsSandbox)
{
    /// <summary>DID of the organization. Unlike its ID, it is unique among all nodes.</summary>
    public string OrganizationDid { get; init; } = "";

    /// <summary>When the lender last sent a statement; null for a lender of this node.</summary>
    public DateTimeOffset? HeardAt { get; init; }

    public static Position Of(Organization lender, ProjectKey project, string? source, List<FundingRowView> entries)
    {
        return new(lender.Id, lender.Name, project, source, Sum(row => row.PaymentType == FundingDirection.Incoming),
            Sum(row => row is { PaymentType: FundingDirection.Outgoing, Kind: FundingKind.Principal }),
            Sum(row => row.Kind == FundingKind.Yield), lender.IsSandbox);

        Money Sum(Func<FundingRow, bool> isMeant) => entries
            .Where(one => one.Status == FundingRowStatus.Confirmed && isMeant(one.Row))
            .Aggregate(Money.Zero(entries[0].Row.Amount.Currency), (sum, one) => sum + one.Row.Amount);
    }
}

/// <summary>
/// A loan as the investors of its project see it: without the borrower, and with no date more exact than a month.
/// </summary>
/// <param name="LoanRef">The loan's reference for investors. The organization knows it by another key.</param>
/// <param name="Status">Status of the loan, such as DISBURSED.</param>
/// <param name="ContractAmount">Amount of the loan.</param>
/// <param name="Duration">Number of instalment periods.</param>
/// <param name="PaidOutIn">Month of the payout, such as 2026-01; null before it.</param>
/// <param name="Repaid">Everything that was repaid so far, also by a top-up.</param>
/// <param name="OutstandingPrincipal">Principal that is still owed.</param>
/// <param name="Bucket">Days past due: CURRENT, 1-30, 31-60, 61-90, 91-180, 181-365 or &gt;365.</param>
internal sealed record FundedLoan(string LoanRef, string Status, Money ContractAmount, int Duration, string? PaidOutIn, Money Repaid, Money OutstandingPrincipal, string Bucket)
{
    /// <summary>
    /// Whether it counts in the share at risk. A lender on another node tells this only for a project with senior
    /// terms; otherwise it is null, and so are the next two fields.
    /// </summary>
    public bool? IsAtRisk { get; init; }

    /// <summary>Principal that was written off in this and the eleven months before, and has not come back.</summary>
    public Money? WrittenOff { get; init; }

    /// <summary>The month of that write-off, such as 2026-01; null without one.</summary>
    public string? WrittenOffIn { get; init; }

    public FundedLoan With(LoanRisk? own) => own is null ? this : this with
    {
        OutstandingPrincipal = own.Principal.IsPositive ? own.Principal : OutstandingPrincipal,
        IsAtRisk = own.IsAtRisk,
        WrittenOff = own.WrittenOff,
        WrittenOffIn = own.WrittenOffIn,
    };

    public static FundedLoan Of(JsonObject row)
    {
        var currency = Currency.Parse(Text(row, "currency"));
        return new FundedLoan(Text(row, "loanRef"), Text(row, "status"), Amount("contractAmount"), row["duration"]!.GetValue<int>(), row["startDate"]?.GetValue<string>()[..7],
            Amount("repaidAmount"), Amount("outstandingPrincipal"), Text(row, "bucket"));

        Money Amount(string name) => Money.Parse(Text(row, name), currency);
    }

    public static string Text(JsonObject row, string name) => row[name]!.GetValue<string>();
}
