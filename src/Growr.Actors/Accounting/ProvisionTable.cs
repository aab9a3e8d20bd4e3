using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Accounting;

/// <summary>How an organization classes its loans by days late, and what it sets aside for each class.</summary>
/// <param name="Classes">From the best to the worst. The first is PERFORMING, from 0 days; others can be left
/// out.</param>
/// <param name="SuspendFromDays">From this many days late, unpaid interest does not count as income.</param>
public sealed record ProvisionTable(ImmutableArray<ProvisionClass> Classes, int SuspendFromDays)
{
    /// <summary>Modelled on Kenya's rules of 2010 for deposit-taking SACCOs, but not compared with them.</summary>
    public static readonly ProvisionTable Kenya = new(
        [
            new(LoanClass.Performing, 0, RateE4.FromPercent(1)),
            new(LoanClass.Watch, 1, RateE4.FromPercent(5)),
            new(LoanClass.Substandard, 31, RateE4.FromPercent(25)),
            new(LoanClass.Doubtful, 181, RateE4.FromPercent(50)),
            new(LoanClass.Loss, 361, RateE4.FromPercent(100)),
        ],
        SuspendFromDays: 31);

    public ProvisionClass ClassOf(int daysLate) => Classes.Last(one => one.FromDays <= daysLate);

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
        return SuspendFromDays >= 1
            ? null
            : new(Codes.Validation, "Give at least 1 day.") { Field = "suspendFromDays" };
    }
}

/// <summary>One row of a table of provisions.</summary>
/// <param name="Class">Name of the class.</param>
/// <param name="FromDays">It has loans from this many days late, until the next class begins.</param>
/// <param name="Rate">The share of their principal that is set aside.</param>
public sealed record ProvisionClass(LoanClass Class, int FromDays, RateE4 Rate);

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
