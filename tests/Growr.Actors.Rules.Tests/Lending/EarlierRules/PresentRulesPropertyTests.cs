using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Tests.Accounting;
using static Growr.Actors.Lending.LoanEvents;

namespace Growr.Actors.Tests.Lending;

/// <summary>
/// Two loans have the same terms and the same story. One begins under today's rules, and the other begins as in
/// release 1.5.0 and relies on <see cref="Recounting"/>. At the end of each day they ask for the same amounts. Until
/// then the new loan never costs more, and the old one would equal it without its earlier rules.
/// </summary>
public sealed class PresentRulesPropertyTests
{
    private const int DaysAfterEnd = 60;

    private static readonly string[] Rules = ["raised instalments", "no rebate", "pyramiding", "caps"];

    private readonly HashSet<string> _endedRules = [];
    private int _days;
    private int _recounted;

    [Fact]
    public void A_new_loan_asks_for_what_a_recounted_one_does_and_never_for_more() => Worlds.Play(
        Depth.Pick(100, 500, 2_000), Play, until: _ => _endedRules.IsSupersetOf(Rules),
        summary: () => $"{_days} days compared, {_recounted} old loans recounted");

    [Fact]
    public void A_loan_that_has_ended_loses_what_its_earlier_rules_had_added()
    {
        Play(seed: 253);

        Assert.Contains("all", _endedRules);
    }

    [Theory]
    [InlineData(6426, "no rebate")]
    [InlineData(10431, "pyramiding")]
    [InlineData(10726, "pyramiding")]
    public void A_corrected_loan_leaves_the_rule_that_matters_without_waiting_for_its_end(int seed, string rule)
    {
        Play(seed);

        Assert.Contains(rule, _endedRules);
        Assert.DoesNotContain("all", _endedRules);
    }

    private void Play(int seed)
    {
        var draw = new RandomLoan(new Random(seed));
        var present = draw.Begun(new());
        var earlier = draw.Begun(new LoanStories().WithEarlierBeginnings());
        var days = present.Loan.Account!.EndsOn.DayNumber - present.Today.DayNumber + DaysAfterEnd;
        for (var day = 0; day < days; day++, _days++)
        {
            AssertOnlyEarlierRulesDiffer(present, earlier);
            foreach (var command in draw.Commands(present, daysBetween: days / 8))
                if (Takes(present, command))
                {
                    Assert.True(Takes(earlier, command), $"The old loan refused {command}.");
                    AssertOnlyEarlierRulesDiffer(present, earlier);
                    if (command is LoanCommands.ProposeCorrection or LoanCommands.ReverseRepayment)
                        AssertNothingWaitsForRecount(earlier.Loan);
                }
            present.Try(present.Story.End(present.Today));
            earlier.Try(earlier.Story.End(earlier.Today));
            AssertOnlyEarlierRulesDiffer(present, earlier);
            // From here on the borrowers would be asked for different payments, so the stories part.
            if (KeepsLowerInstalment(earlier.Loan.Account!))
                break;
            Assert.Equal(Asked(present.Loan.Account, present.Today), Asked(earlier.Loan.Account!, earlier.Today));
            present.Begin(present.Today.AddDays(1));
            earlier.Begin(earlier.Today.AddDays(1));
        }
        Assert.Empty(present.Story.Events.OfType<LoanRecounted>());
        var recounts = earlier.Story.Events.OfType<LoanRecounted>().ToList();
        _endedRules.UnionWith(recounts.Select(EndedRule));
        _recounted += Math.Min(1, recounts.Count);
    }

    private static void AssertOnlyEarlierRulesDiffer(BookedLoan present, BookedLoan earlier)
    {
        var today = present.Today;
        var account = present.Loan.Account!;
        var old = earlier.Loan.Account!;
        var asked = Asked(account, today);
        if (asked == Asked(old, today))
            return;
        Assert.Equal(asked, Asked(Recounting.WithoutEarlierRules(old), today));
        Assert.True(Debt(account, today) <= Debt(old, today), $"On {today:O} the new loan costs more.");
    }

    private static void AssertNothingWaitsForRecount(Loan corrected) => Assert.False(
        Recounting.IsNeeded(corrected.Account!) || corrected.IsPyramiding || corrected.HasMissedRebate,
        "The corrected loan asks too much.");

    /// <summary>A proposal that cannot be confirmed is left out of the story, like a refused command.</summary>
    private static bool Takes(BookedLoan books, ILoanCommand command)
    {
        var before = books.Loan;
        if (books.Try(command))
            return true;
        books.Loan = before;
        return false;
    }

    /// <summary>A recount does not raise an instalment that the borrower may have been told.</summary>
    private static bool KeepsLowerInstalment(LoanAccount account) =>
        account.Contract.RaisesUntil > account.BeganOn && account.Contract.RaisesUntil < DateOnly.MaxValue;

    private static string Asked(LoanAccount stored, DateOnly on)
    {
        var account = stored.AdvanceTo(on);
        var unpaid = account.Instalments.Where(row => row.Outstanding.IsPositive)
            .Select(row => $"{row.Outstanding} by {row.PayBy:O}");
        return $"{on:O}: payoff {stored.PayoffOn(on)}, outstanding {account.Outstanding}, "
            + $"deposit {account.DepositDueOn(on)}, credit {account.CreditBalance}, cash-back {account.CashBack}, "
            + $"instalments {string.Join(", ", unpaid)}";
    }

    private static Money Debt(LoanAccount account, DateOnly on) => account.PayoffOn(on) - account.CreditBalance;

    private static string EndedRule(LoanRecounted recount) => recount switch
    {
        { EndsAllRules: true } => "all",
        { RaisesUntil: not null } => "raised instalments",
        { GivesRebate: true } => "no rebate",
        { EndsPyramiding: true } => "pyramiding",
        _ => "caps",
    };
}
