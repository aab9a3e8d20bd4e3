using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Accounting;

/// <summary>How an organization classes its loans by days late, and what it sets aside for each class.</summary>
/// <param name="Classes">From the best to the worst. The first is PERFORMING, from 0 days; others can be left
/// out.</param>
/// <param name="SuspendFromDays">From this many days late, unpaid interest does not count as income.</param>
public sealed record ProvisionTable(ImmutableArray<ProvisionClass> Classes, int SuspendFromDays)
{
    /// <summary>The default. It has not been compared with the text of Kenya's rules, or of any others.</summary>
    public static readonly ProvisionTable Kenya = new(
        [
            new(LoanClass.Performing, 0, RateE4.FromPercent(1)),
            new(LoanClass.Watch, 1, RateE4.FromPercent(5)),
            new(LoanClass.Substandard, 31, RateE4.FromPercent(25)) { FromInstalments = 2 },
            new(LoanClass.Doubtful, 181, RateE4.FromPercent(50)) { FromInstalments = 7 },
            new(LoanClass.Loss, 361, RateE4.FromPercent(100)) { FromInstalments = 13 },
        ],
        SuspendFromDays: 31);

    internal bool IsSameAs(ProvisionTable other) =>
        SuspendFromDays == other.SuspendFromDays && Classes.SequenceEqual(other.Classes);

    public ProvisionClass ClassOf(int daysLate) => Classes.Last(one => one.FromDays <= daysLate);

    /// <summary>A loan's days late, or the first day of a worse class that its instalments put it in.</summary>
    public int DaysOf(Lateness lateness, DateOnly on) => Math.Max(lateness.DaysOn(on),
        Classes.LastOrDefault(one => one.FromInstalments <= lateness.InstalmentsOn(on))?.FromDays ?? 0);

    /// <summary>Capitalised interest in suspense is already deducted in full, and needs no provision.</summary>
    public Money ProvisionOf(Money principal, Money capitalised, int daysLate) =>
        (daysLate >= SuspendFromDays ? principal - capitalised : principal)
        .Share(ClassOf(daysLate).Rate, RoundingMode.HalfUp);

    /// <summary>The provision of many loans. It is rounded once for all that are equally late.</summary>
    public Money ProvisionOf(Currency currency, IEnumerable<Exposure> exposures, DateOnly day)
    {
        return Sum(
            from one in exposures
            where one.From <= day && one.Kind != ExposureKind.WrittenOff
            group one by DaysOf(one.Lateness, day) into alike
            let amounts = alike.ToLookup(one => one.Kind, one => one.Amount)
            let capitalised = Sum(amounts[ExposureKind.Capitalised])
            select ProvisionOf(Sum(amounts[ExposureKind.Lent]) + capitalised, capitalised, alike.Key));

        Money Sum(IEnumerable<Money> amounts) => amounts.Aggregate(Money.Zero(currency), (sum, one) => sum + one);
    }

    /// <returns>Null for a table that can be used.</returns>
    public Refusal? Fault()
    {
        if (Classes is not [{ Class: LoanClass.Performing, FromDays: 0 }, ..])
            return new(Codes.Validation, "The table must begin with performing loans, from 0 days late.");
        var steps = Classes.Zip(Classes.Skip(1), (one, next) => (First: one, Second: next)).ToList();
        if (steps.Exists(step => step.Second.Class <= step.First.Class || step.Second.FromDays <= step.First.FromDays))
            return new(Codes.Validation, "Each class must begin at more days late than the class before it.");
        if (steps.Exists(step => step.Second.Rate < step.First.Rate) || Classes[^1].Rate > RateE4.OneHundredPercent)
            return new(Codes.Validation,
                "Each class must set aside at least as much as the class before it, and at most 100 %.");
        var counts = Classes.Select(one => one.FromInstalments).OfType<int>().Prepend(0).ToList();
        if (Classes[0].FromInstalments is not null || !counts.SequenceEqual(counts.Distinct().Order()))
            return new(Codes.Validation, "Each class must begin at more missed instalments than the class before it.");
        return SuspendFromDays >= 1
            ? null
            : new(Codes.Validation, "Give at least 1 day.") { Field = "suspendFromDays" };
    }
}

/// <summary>One row of a table of provisions.</summary>
/// <param name="Class">Name of the class.</param>
/// <param name="FromDays">It has loans from this many days late, until the next class begins.</param>
/// <param name="Rate">The share of their principal that is set aside.</param>
public sealed record ProvisionClass(LoanClass Class, int FromDays, RateE4 Rate)
{
    /// <summary>
    /// A loan that is paid more often than monthly is also in this class from so many instalments in arrears. At most
    /// one a week counts. Null to go by days alone, as PERFORMING must.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? FromInstalments { get; init; }
}

/// <summary>How likely a loan is to come back, judged by its days late.</summary>
[JsonConverter(typeof(CodeEnumConverter<LoanClass>))]
public enum LoanClass
{
    /// <summary>It is paid as agreed.</summary>
    Performing,

    /// <summary>It is a little late.</summary>
    Watch,

    /// <summary>A part of it may be lost.</summary>
    Substandard,

    /// <summary>Much of it will probably be lost.</summary>
    Doubtful,

    /// <summary>It is not expected to come back.</summary>
    Loss,
}
