using Growr.Actors.Statements;
using static Growr.Actors.Statements.ReconciledAs;
using static Growr.Actors.Tests.Projects.ProjectExamples;

namespace Growr.Actors.Tests.Statements;

public sealed class JointMovementTests
{
    private static readonly DateOnly Day = new(2026, 2, 15);
    private static readonly StatementEntry Line = new(1, true, Kes(4_240), Day, ["FT1"]);
    private static readonly BookedMovement First = new(MovementKind.Payment, "a", true, Kes(2_120), Day, "FT1");
    private static readonly BookedMovement Second = First with { Key = "b", Proof = "ft 1" };

    [Fact]
    public void A_line_is_compared_with_the_sum_of_its_parts()
    {
        AssertAgrees([Line], [First, Second]);
        var lacking = Reconciliation.Of(StatementOf([Line]), [First, Second with { Amount = Kes(2_000) }]).Entries[0];
        Assert.Equal((AmountMismatch, Kes(4_120)), (lacking.Outcome, lacking.Booked!.Amount));
    }

    [Fact]
    public void A_bank_may_list_each_part() =>
        AssertAgrees([Line with { Amount = First.Amount }, Line with { Amount = Second.Amount }], [First, Second]);

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void A_transfer_can_bounce_whole_or_in_part(int daysLater)
    {
        var back = Line with { IsCredit = false, On = Day.AddDays(daysLater) };
        var bounce = new Bounce(First, back.On) { KeepsReference = true };

        AssertAgrees([Line, back], [], bounce, bounce with { Movement = Second });
        AssertAgrees([Line, back with { Amount = First.Amount }], [Second], bounce, new(Second, Day));
    }

    private static void AssertAgrees(StatementEntry[] lines, BookedMovement[] counting, params Bounce[] bounces)
    {
        var statement = StatementOf(lines);
        var found = Reconciliation.Of(statement, [.. counting, .. Bounce.MovementsOf(bounces, counting, statement)]);
        Assert.All(found.Entries, entry => Assert.Equal(Matched, entry.Outcome));
        Assert.Empty(found.Missing);
    }

    private static Statement StatementOf(StatementEntry[] lines) => new([.. lines], [], [new(Day, Day.AddDays(9))]);
}
