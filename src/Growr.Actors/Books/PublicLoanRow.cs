using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Books;

/// <summary>What the public row of a loan says at one time. Equal ones give the same row.</summary>
internal sealed record PublicLoanRow(
    LoanKey Key, string? VerifierDid, LoanStatus Status, LoanType Type, int Duration, RateE4 InterestRate,
    RateE4 CashBackRate, Money ContractAmount, int RepaidPercent, int ScheduleVersion, ArrearsBucket Bucket,
    string? StartMonth, string? EndMonth, int Events)
{
    public static PublicLoanRow Of(LoanView loan, bool namesVerifier, int events) => new(
        loan.Key, namesVerifier ? loan.VerifierDid : null, loan.Status, loan.Terms.Type, loan.Duration,
        loan.Terms.InterestRate, loan.Terms.CashBackRate, Coarse.Amount(loan.ContractAmount),
        Coarse.ShareInTens(loan.RepaidAmount, loan.CommitmentAmount ?? Money.Zero(loan.RepaidAmount.Currency)),
        loan.ScheduleVersion, loan.Bucket, loan.StartDate is { } start ? Coarse.Month(start) : null,
        loan.EndDate is { } end ? Coarse.Month(end) : null, events);

    /// <summary>The allow-list: coarse in amount and time, without any borrower's name, even a pairwise one.</summary>
    public JsonObject ToJson(ProjectKey project, string loanRef, PublicLoan loan) => new JsonObject
    {
        ["loanRef"] = loanRef,
        ["projectKey"] = project.Value,
        ["verifierDid"] = VerifierDid,
        ["status"] = Rows.Value(Status),
        ["type"] = Rows.Value(Type),
        ["duration"] = Duration,
        ["interestRate"] = Rows.Value(InterestRate),
        ["cashBackRate"] = Rows.Value(CashBackRate),
        ["currency"] = ContractAmount.Currency.Code,
        ["contractAmount"] = Rows.Value(ContractAmount),
        ["repaidPercent"] = RepaidPercent,
        ["scheduleVersion"] = ScheduleVersion,
        ["bucket"] = Rows.Value(Bucket),
        ["startMonth"] = StartMonth,
        ["endMonth"] = EndMonth,
        ["events"] = new JsonArray(
            [.. loan.Events.Take(Events).Select(one => new JsonObject { ["type"] = one.Type, ["week"] = one.Week })]),
        ["v"] = 1,
    }.WithoutNulls();
}
