using System.Globalization;
using System.Text.Json.Nodes;
using Growr.Actors.Common;

namespace Growr.Actors.Books;

/// <summary>
/// A project's figures from its start to the end of a month. A figure is null if it could tell about fewer than five
/// people.
/// </summary>
/// <param name="Month">First day of the month.</param>
/// <param name="Loans">Number of loans that were paid out.</param>
/// <param name="Borrowers">Number of people who got them.</param>
/// <param name="Disbursed">Sum of these loans.</param>
/// <param name="Repaid">Principal, interest and charges that were repaid, also by top-ups.</param>
/// <param name="OutstandingPrincipal">Principal that is still owed.</param>
/// <param name="WrittenOff">Principal that was written off.</param>
/// <param name="RepaymentRatePercent">How many percent of what was due so far is paid.</param>
/// <param name="Par30Percent">How many percent of the principal that is owed belong to loans that are more than 30
/// days late, or rescheduled and not yet cured.</param>
public sealed record PublishedMonth(
    DateOnly Month, int Loans, int Borrowers, Money? Disbursed, Money? Repaid, Money? OutstandingPrincipal,
    Money? WrittenOff, int? RepaymentRatePercent, int? Par30Percent)
{
    /// <summary>How many percent of the instalments due so far were paid on time.</summary>
    public int? OnTimePercent { get; init; }

    /// <summary>As in `PortfolioRisk`. Months before release 1.3.0 have neither this nor its band.</summary>
    public int? AtRiskPercent { get; init; }

    /// <summary>As in `SecuredShares`; null also if nothing is guaranteed.</summary>
    public int? GuaranteedPercent { get; init; }

    /// <summary>As in `SecuredShares`; null also if nothing is pledged.</summary>
    public int? PledgedPercent { get; init; }

    /// <summary>Where `atRiskPercent` is kept back: the band in which it lies.</summary>
    public Band? AtRiskBand { get; init; }

    /// <summary>Where `par30Percent` is kept back: the band in which it lies.</summary>
    public Band? Par30Band { get; init; }

    /// <summary>Where `outstandingPrincipal` is kept back: its share of what was lent.</summary>
    public Band? OutstandingBand { get; init; }

    /// <summary>Where `writtenOff` is kept back: its share of what was lent.</summary>
    public Band? WrittenOffBand { get; init; }

    /// <exception cref="FormatException">A text has another form.</exception>
    /// <exception cref="InvalidOperationException">A field is missing, or has another type.</exception>
    public static PublishedMonth Of(JsonObject row, Currency currency)
    {
        return new(
            DateOnly.ParseExact((string?)row["month"] ?? "", "yyyy-MM", CultureInfo.InvariantCulture),
            Number(row["loans"]), Number(row["borrowers"]), Amount("disbursed"), Amount("repaid"),
            Amount("outstandingPrincipal"), Amount("writtenOff"), (int?)row["repaymentRatePercent"],
            (int?)row["par30Percent"])
        {
            OnTimePercent = (int?)row["onTimePercent"],
            AtRiskPercent = (int?)row["atRiskPercent"],
            GuaranteedPercent = (int?)row["guaranteedPercent"],
            PledgedPercent = (int?)row["pledgedPercent"],
            AtRiskBand = Band.Of(row["atRiskBand"]),
            Par30Band = Band.Of(row["par30Band"]),
            OutstandingBand = Band.Of(row["outstandingBand"]),
            WrittenOffBand = Band.Of(row["writtenOffBand"]),
        };

        Money? Amount(string name) => (string?)row[name] is { } text ? Money.Parse(text, currency) : null;
        static int Number(JsonNode? value) => (int?)value ?? throw new InvalidOperationException("No number.");
    }

    /// <summary>The share at risk, as exactly as it is published.</summary>
    public Band? AtRisk() => AtRiskPercent is { } exact ? new(exact, exact) : AtRiskBand;

    /// <summary>PAR 30, as exactly as it is published.</summary>
    public Band? Late() => Par30Percent is { } exact ? new(exact, exact) : Par30Band;

    /// <summary>The share of what was lent that is written off, as exactly as it is published.</summary>
    public Band? Lost()
    {
        if (WrittenOff is not { } lost || Disbursed is not { IsPositive: true } lent) return WrittenOffBand;
        var percent = Math.Min(100, 100m * lost.MinorUnits / lent.MinorUnits);
        return new((int)percent, (int)Math.Ceiling(percent));
    }

    /// <summary>False only if the month shows that no principal is owed: silence does not show it.</summary>
    public bool MayOwe() => OutstandingPrincipal?.IsPositive ?? OutstandingBand is not { To: 0 };
}
