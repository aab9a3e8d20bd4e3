using Growr.Actors.Payments;

namespace Growr.Actors.Tests.Simulation;

/// <summary>Answers: does any order of commands, losses, repeats and crashes lose, invent or lock up money?</summary>
[Sized]
public sealed class MoneySimulationTests
{
    [Fact]
    public void No_order_of_commands_losses_and_crashes_moves_money_wrongly()
    {
        var (count, happened) = (Depth.Pick(30, 60, 300), new Dictionary<PaymentDirection, int>());
        Worlds.Play(count, seed => Play(seed, happened));
        var payments = string.Join(", ", happened.Select(one => $"{one.Value} {one.Key}"));
        TestContext.Current.TestOutputHelper!.WriteLine($"simulation of money: {count} seeds: {payments}");
        Assert.All(Enum.GetValues<PaymentDirection>(), direction =>
            Assert.True(happened.GetValueOrDefault(direction) > count / 30, $"too little happened: {payments}"));
    }

    private static void Play(int seed, Dictionary<PaymentDirection, int> happened)
    {
        var random = new Random(seed);
        var node = new SimulatedNode(random);
        var people = new SimulatedPeople(random, node);
        var invariants = new MoneyInvariants(node, people);
        people.Open();
        for (var round = 0; round < 8; round++)
        {
            for (var i = 0; i < 20; i++)
            {
                people.SaySomething();
                for (var moves = random.Next(12); moves > 0; moves--) node.Move();
            }
            node.ComeToRest();
            invariants.Check();
        }
        foreach (var payment in node.Entities.Select(one => one.Value.State).OfType<Payment>().Where(one => one.Status == PaymentStatus.Confirmed))
            happened[payment.Facts!.Direction] = happened.GetValueOrDefault(payment.Facts.Direction) + 1;
    }
}
