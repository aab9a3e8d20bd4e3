using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Loans;

namespace Growr.Features.Guarantees;

/// <summary>
/// Proposes a further item for a running loan; another admin must confirm it. DUPLICATE as in `addCollateral`.
/// </summary>
/// <param name="LoanKey">Key of the loan.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Identifier">Only its title, plate, serial or account number; without one, a short description.</param>
/// <param name="Value">What it is worth.</param>
/// <param name="ValuedOn">Day of that valuation.</param>
/// <param name="Cover">The percentage of its value that counts as cover, 0 to 100.</param>
/// <param name="Reason">The reason in words, up to 500 characters.</param>
/// <param name="Replaces">Number of the item that is released for it. That can be the same thing with another value.
/// </param>
/// <param name="IsAnotherItem">True states that items with a similar number are other things.</param>
[Needs(Act.MoveLoans), OnRepeat(Repeat.RunAgain)]
internal sealed record ProposeCollateral(
    LoanKey LoanKey, CollateralKind Kind, string Identifier, Money Value, DateOnly ValuedOn, RateE4 Cover,
    string Reason, int? Replaces = null, bool IsAnotherItem = false) : Command<LoanView>
{
    protected override Task<LoanView> RunAsync(Call call) =>
        new AddCollateral(LoanKey, Kind, Identifier, Value, ValuedOn, Cover, IsAnotherItem).PledgeAsync(
            call, Replaces, box => call.ProposeAsync(LoanKey, CorrectionOf(box), Reason));

    private LoanCorrection CorrectionOf(string box) =>
        new(CorrectionKind.AddCollateral) { Item = new(Kind, box, Value, ValuedOn, Cover), Collateral = Replaces };
}
