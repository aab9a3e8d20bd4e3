using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Growr.Actors.Common;
using Growr.Actors.Projects;

namespace Growr.Actors.Marketplace.Watching;

/// <summary>The loans that a public row offers. Durations are numbers of instalments.</summary>
public sealed record ListedLoans(
    LoanTerms Terms, Money Min, Money Max, int DurationMin, int DurationMax, Money TotalMax, DateOnly StartsOn,
    DateOnly EndsOn)
{
    public const int MonthsMax = 120;

    /// <summary>The kinds of credentials that the criteria name. Another node can write anything here.</summary>
    public ImmutableArray<string> Categories { get; init; } = [];

    public static ListedLoans Of(ProjectOffer offer) => new(
        offer.LoanTerms, offer.LoanMinAmount, offer.LoanMaxAmount, offer.LoanMinDuration, offer.LoanMaxDuration,
        offer.Amount, offer.StartDate, offer.EndDate);

    /// <summary>Returns null for malformed terms, and for unknown ones, which could hide a cost.</summary>
    public static ListedLoans? Read(JsonObject row, Currency currency)
    {
        try
        {
            var loans = new ListedLoans(
                TermsOf(Field("loanTerms").DeepClone()), Amount(Field("loanMinAmount")), Amount(Field("loanMaxAmount")),
                (int)Field("loanMinDuration"), (int)Field("loanMaxDuration"), Amount(Field("amount")),
                Day("startDate"), Day("endDate"))
            {
                Categories = [.. (row["eligibilityCriteria"]?["credentials"]?.AsArray() ?? [])
                    .SelectMany(wanted => wanted?["categories"]?.AsArray() ?? [])
                    .Select(name => (string?)name).OfType<string>().Distinct()],
            };
            return loans.IsPossible ? loans : null;
        }
        catch (Exception wrong) when (wrong is FormatException or InvalidOperationException or JsonException)
        {
            return null;
        }

        JsonNode Field(string name) => row[name] ?? throw new FormatException($"The row has no {name}.");

        Money Amount(JsonNode text) => Money.Parse((string)text!, currency);

        DateOnly Day(string name) =>
            DateOnly.ParseExact((string)Field(name)!, "yyyy-MM-dd", CultureInfo.InvariantCulture);

        // A row names its currency once, and the serializer expects it in every amount.
        LoanTerms TermsOf(JsonNode terms)
        {
            (JsonNode? Owner, string Name)[] amounts =
            [
                (terms, "disbursementFeeFixed"), (terms, "contractInstalment"), (terms["penalty"], "lateFee"),
                (terms["penalty"], "bounceFee"),
                .. (terms["charges"]?.AsArray() ?? [])
                    .Select(charge => (charge ?? throw new FormatException("A charge is empty."), "fixed")),
            ];
            foreach (var (owner, name) in amounts)
                if (owner?[name] is { } text) owner[name] = JsonSerializer.SerializeToNode(Amount(text), Wire);
            return terms.Deserialize<LoanTerms>(Wire)!;
        }
    }

    /// <summary>The number of instalments of such a loan; null if the project gives none.</summary>
    /// <remarks>Weeks and days may miss the months by a tenth. One month also stands for any shorter time.</remarks>
    public int? DurationOf(Money amount, int months)
    {
        if (amount.Currency != Min.Currency || amount < Min || amount > Max
            || amount.MinorUnits % Terms.CurrencyMultiple != 0)
            return null;
        var periods = months / MonthsEach;
        var nearest = (int)Math.Round(periods);
        if (months == 1 && nearest > DurationMax) return DurationMax;
        return nearest >= DurationMin && nearest <= DurationMax && Math.Abs(nearest - periods) <= periods / 10
            ? nearest
            : null;
    }

    /// <summary>A round amount in the lower half of the range, and the time that is nearest to a year.</summary>
    public (Money Amount, int Months) Example()
    {
        var half = Max.MinorUnits / 2;
        var round = half - half % (long)Math.Pow(10, Math.Floor(Math.Log10(Math.Max(half, 1))));
        var isLent = round >= Min.MinorUnits && round % Terms.CurrencyMultiple == 0;
        var periods = Math.Clamp((int)Math.Round(12 / MonthsEach), DurationMin, DurationMax);
        return (Max with { MinorUnits = isLent ? round : Max.MinorUnits - Max.MinorUnits % Terms.CurrencyMultiple },
            Math.Clamp((int)(periods * MonthsEach + 0.01), 1, MonthsMax));
    }

    private bool IsPossible => Min.IsPositive && Min <= Max && Max <= TotalMax && StartsOn < EndsOn
        && DurationMin >= 1 && DurationMin <= DurationMax && DurationMax <= LoanTerms.DurationMax
        && Terms.CurrencyMultiple <= Max.MinorUnits && Terms.Problems(Min.Currency, DurationMin).IsEmpty;

    /// <summary>The time between two instalments, in months.</summary>
    public double MonthsEach => Terms.PeriodEvery * Terms.PeriodUnit switch
    {
        PeriodUnit.Month => 1,
        PeriodUnit.Week => 12.0 / 52,
        _ => 12.0 / 365,
    };

    private static readonly JsonSerializerOptions Wire = WireTypes.JsonOptions();
}
