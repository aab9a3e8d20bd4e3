using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// The instalments as they were before the first prepayment of a day. No prepayment raises one of them. All payments
/// of the day have the same ceiling, so it does not matter how the money is split.
/// </summary>
internal sealed record InstalmentCeiling(DateOnly On, ImmutableArray<Instalment> Instalments)
{
    public static InstalmentCeiling Of(LoanAccount account, DateOnly on) =>
        account.Ceiling?.On == on ? account.Ceiling : new(on, account.Instalments);

    /// <summary>The most interest and principal that the instalment at an index may still ask for.</summary>
    public Money LeftOf(LoanAccount account, int at) => Money.Max(account.Zero,
        Planned(Instalments[at]) - account.Instalments[at].PaidPrincipal - account.Instalments[at].PaidInterest);

    public bool IsExceeded(LoanAccount account, int at) => Planned(account.Instalments[at]) > Planned(Instalments[at]);

    private static Money Planned(Instalment row) => row.Principal + row.Interest;
}
