using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Lending;
using static Growr.Actors.Lending.LoanEvents;
using static Growr.Actors.Tests.Lending.LoanStories;

namespace Growr.Actors.Tests.Lending;

public sealed class MissedDaysTests
{
    private static readonly WireTypes Wire = WireTypes.Of(LoanWire.Types);

    [Fact]
    public void A_run_keeps_the_day_of_a_default_and_stores_few_counts_of_days()
    {
        var (story, dueOn) = (new LoanStories(), new DateOnly(2026, 2, 15));
        var loan = story.Lent(GuaranteedLoan.Declining with { DefaultAfterDays = 9 }, "6000", 6, PaidOutOn);
        var before = story.Events.Count;

        loan = story.Do(loan, story.End(dueOn.AddDays(24)) with { FromOn = dueOn });

        Assert.Equal(dueOn.AddDays(10), loan.DefaultedOn);
        Assert.Equal([10, 21, 24], story.Events.Skip(before).OfType<LoanAged>().Select(one => one.DaysPastDue));
        story.Unchanged(loan, story.End(dueOn.AddDays(24)) with { FromOn = dueOn });
    }

    [Fact]
    public void A_run_leaves_a_loan_as_single_days_do()
    {
        foreach (var seed in Enumerable.Range(Depth.Seed, 40))
        {
            var (singly, inRuns) = (Play(seed, isInRuns: false), Play(seed, isInRuns: true));

            Assert.Equal(Text(singly.View with { Version = 0 }), Text(inRuns.View with { Version = 0 }));
            Assert.Equal(Text(singly.Security), Text(inRuns.Security));
            Assert.Equal(MarksOf(singly), MarksOf(inRuns));
        }
    }

    private static GuaranteedLoan Play(int seed, bool isInRuns)
    {
        var dice = new Random(seed);
        var loan = GuaranteedLoan.Running(GuaranteedLoan.Declining with
        {
            DefaultAfterDays = dice.Next(10, 60),
            Penalty = new()
            {
                LateFee = Kesh(dice.Next(2) == 0 ? "0" : "100"),
                InterestRate = RateE4.FromPercent(dice.Next(2) * 12),
                AfterDays = dice.Next(8),
            },
        }).Tell();
        for (var (run, first) = (0, PaidOutOn); run < 5; run++)
        {
            var last = first.AddDays(dice.Next(31));
            var end = loan.Story.End(last) with { NextWorkingOn = dice.Next(3) == 0 ? last.AddDays(1) : null };
            for (var on = first; on < last && !isInRuns; on = on.AddDays(1))
                loan.Try(loan.Story.End(on));
            loan.Try(end with { FromOn = isInRuns ? first : null });
            first = last.AddDays(1);
            if (dice.Next(2) == 0)
                loan.Do(loan.Story.Repay($"p{run}", $"{dice.Next(1, 9000)}", first));
            if (dice.Next(4) == 0 && loan.Try(loan.Story.Pause(first, first.AddDays(dice.Next(20)))))
                loan.Do(new LoanCommands.ConfirmProposal(Id, loan.NextId, Other, first));
            loan.Tell();
        }
        return loan;
    }

    // Without the commands that have caused them.
    private static IEnumerable<string> MarksOf(GuaranteedLoan loan) =>
        from stored in loan.Story.Events
        where stored is not LoanAged { PenaltiesPosted.IsZero: true }
        let text = Text(stored)
        select text[text.IndexOf("\"loanKey\"", StringComparison.Ordinal)..];

    private static string Text(IWire message) => Encoding.UTF8.GetString(Wire.Of(message.GetType()).Write(message));
}
