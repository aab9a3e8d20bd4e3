using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Lending;

/// <summary>
/// The rules under which loans began before release 2.0.0. Their events were calculated by these rules, so they keep
/// them until <see cref="Recounting"/> stores that they end.
/// </summary>
internal static class EarlierContracts
{
    /// <summary>Whether a loan began under them. No recount puts this field back to that of a new loan.</summary>
    public static bool Include(LoanContract contract) => contract.RaisesUntil != default;

    public static LoanContract Granted(LoanContract contract, ReservationGranted granted, AgreementClauses? clauses) =>
        WithEarlierRules(contract) with
        {
            IsAsReleased = !granted.IsByBalance,
            HasEarlierRules = !granted.CapsCapitalised,
            HasEarlierCashBack = !granted.LimitsCashBack,
            ShortPayoffs = clauses is { ExplainsPrepayment: true } && granted.Terms.GivesRebate()
                ? ShortPayoffRule.RestDueNext
                : ShortPayoffRule.NoRebate,
        };

    public static LoanContract WithEarlierRules(LoanContract contract) => contract with
    {
        HasEarlierRules = true,
        AllowsPyramiding = true,
        RaisesUntil = DateOnly.MaxValue,
        ShortPayoffs = ShortPayoffRule.NoRebate,
    };
}
