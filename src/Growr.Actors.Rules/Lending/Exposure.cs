using System.Collections.Immutable;
using Growr.Actors.Common;

namespace Growr.Actors.Lending;

/// <summary>
/// Principal that counts from a day on. What time alone will change is listed ahead, as a negative and a positive
/// amount, so stored exposures and their sums stay right until the next event of a loan.
/// </summary>
public sealed record Exposure(DateOnly From, ExposureKind Kind, Lateness Lateness, Money Amount)
{
    // Risk goes by the calendar, and ignores the pauses, tolerance and new schedules that decide a borrower's charges.
    // A lender can therefore be lenient without improving its figures, and a long tolerance need not be refused.

    /// <summary>Whether it belongs to an imported loan, which no investor has funded.</summary>
    public bool IsImported { get; init; }

    /// <summary>The exposures of a loan on all days since its last change.</summary>
    public static ImmutableArray<Exposure> Of(LoanAccount? account) => account is null ? [] :
    [
        .. Running(account).Concat(WrittenOff(account)).Concat(Waived(account)).Where(one => !one.Amount.IsZero)
            .Select(one => one with { IsImported = account.IsImported }),
    ];

    private static IEnumerable<Exposure> Running(LoanAccount account)
    {
        if (account.IsStopped || account.IsRepaid)
            yield break;
        var parts = PartsOn(account, account.AsOf);
        foreach (var part in parts)
            yield return part with { From = DateOnly.MinValue };
        foreach (var day in ChangesOf(account).Distinct().Order())
        {
            foreach (var part in parts)
                yield return part with { From = day, Amount = -part.Amount };
            foreach (var part in parts = PartsOn(account, day))
                yield return part;
        }
    }

    private static Exposure[] PartsOn(LoanAccount account, DateOnly on)
    {
        var (lateness, capitalised) = (Lateness.Of(account, on), account.CapitalisedOn(on));
        return
        [
            new(on, ExposureKind.Lent, lateness, account.PrincipalOn(on) - capitalised),
            new(on, ExposureKind.Capitalised, lateness, capitalised),
        ];
    }

    private static IEnumerable<DateOnly> ChangesOf(LoanAccount account)
    {
        for (var day = account.AsOf; account.NextCapitalisedOn(day) is { } next; day = next)
            yield return next;
        if (Lateness.KeptOn(Lateness.Unforgiven(account)) is { } kept && kept > account.AsOf)
            yield return kept;
        if (Backing.KeptOn(Lateness.Unforgiven(account)) is { } own && own > account.AsOf)
            yield return own;
    }

    // Backdating must not shorten the year for which a loss counts.
    private static IEnumerable<Exposure> WrittenOff(LoanAccount account) => account.WriteOff is { } lost
        ? Loss(lost.DecidedOn ?? lost.On, account.OutstandingPrincipal)
            : [];

    private static IEnumerable<Exposure> Waived(LoanAccount account) => account.Waivers
        .Where(one => one.Charge == WaivedCharge.Principal).SelectMany(one => Loss(one.On, one.Applied));

    private static Exposure[] Loss(DateOnly on, Money amount) =>
    [
        new(DateOnly.MinValue, ExposureKind.WrittenOff, default, amount),
        new(on.AddDays(1 - on.Day).AddYears(1), ExposureKind.WrittenOff, default, -amount),
    ];
}

/// <summary>What an <see cref="Exposure"/> consists of. The numbers are stored.</summary>
public enum ExposureKind { Lent, Capitalised, WrittenOff }
