using Growr.Actors.Common;

namespace Growr.Actors.Projects;

/// <summary>What must stand behind a loan before it is approved and paid out.</summary>
/// <param name="Guarantors">How many guarantors must have signed, 0 to 10.</param>
/// <param name="Cover">How much of the loan's amount they must cover together, 0 to 200 percent.</param>
public sealed record RequiredSecurity(int Guarantors, RateE4 Cover)
{
    public bool AsksForNothing() => Guarantors == 0 && Cover.IsZero;

    public bool IsPossible() =>
        Guarantors is >= 0 and <= 10 && Cover >= RateE4.Zero && Cover <= RateE4.FromPercent(200);
}
