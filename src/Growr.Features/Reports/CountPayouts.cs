using Growr.Actors.Payments;
using Growr.Actors.Tenancy;

namespace Growr.Features.Reports;

/// <summary>
/// How many loans were paid out here: for admins of their organization, for agents of the borrowers they visit.
/// Imported loans do not count.
/// </summary>
[Named("payoutCount"), Needs(Act.ReadLoans)]
internal sealed record CountPayouts : Query<int>
{
    protected override async Task<int> RunAsync(Call call) => (await ReportedLoans.ReadAsync(call, null))
        .Payments(new() { Status = PaymentStatus.Confirmed, Direction = PaymentDirection.Disbursement })
        .Sum(some => some.Count);
}
