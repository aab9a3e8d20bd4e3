using System.Collections.Immutable;
using Growr.Actors.Common;
using Growr.Actors.Lending;

namespace Growr.Actors.Books;

/// <summary>What the public loan book remembers of one loan.</summary>
/// <param name="Row">The newest one, whether it is published or not.</param>
/// <param name="Events">What happened since it was approved.</param>
/// <param name="WrittenOff">The principal that was written off.</param>
/// <param name="Share">What it adds to the figures of its project.</param>
/// <param name="Schedule">Its instalments, for days that were closed without the share at risk.</param>
/// <param name="FirstPlan">Its instalments, for all other days.</param>
/// <param name="Exposures">What it adds to the share at risk.</param>
internal sealed record PublicLoan(
    PublicLoanRow Row, ImmutableArray<(string Type, string Week)> Events, Money? WrittenOff, LoanShare Share,
    ImmutableArray<PublicLoan.Line> Schedule, ImmutableArray<PublicLoan.Line> FirstPlan,
    ImmutableArray<Exposure> Exposures)
{
    public Punctuality DueBy(DateOnly on, bool byFirstPlan)
    {
        var due = (byFirstPlan ? FirstPlan : Schedule).RemoveAll(line => line.Due > on);
        return new(due.Length, due.Count(line => !line.IsLate && (line.IsSettled || line.Due < on)),
            due.Sum(line => line.Owed), due.Sum(line => line.Paid));
    }

    public static ImmutableArray<Line> ScheduleOf(LoanView loan) =>
    [
        .. loan.Schedule.Select(line => new Line(line.Due, line.DaysPastDue != 0, line.SettledOn is not null,
            (line.Principal + line.Interest + line.Fee).MinorUnits,
            (line.PaidPrincipal + line.PaidInterest + line.PaidFee).MinorUnits)),
    ];

    internal sealed record Line(DateOnly Due, bool IsLate, bool IsSettled, long Owed, long Paid);
}

/// <summary>The instalments of a loan that were due by a day; amounts in minor units.</summary>
internal readonly record struct Punctuality(int Instalments, int OnTime, long Owed, long Paid);
