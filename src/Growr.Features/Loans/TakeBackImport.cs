using Growr.Actors.Lending;
using Growr.Actors.Tenancy;

namespace Growr.Features.Loans;

/// <summary>
/// Proposes to take back a loan that was imported wrongly; another admin must confirm it. The loan is then CANCELLED,
/// and a corrected list can bring it again.
/// </summary>
/// <param name="Key">Key of the loan.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record TakeBackImport(LoanKey Key, string Reason) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        call.ProposeAsync(Key, new(CorrectionKind.TakeBackImport), Reason);
}
