using Growr.Actors.Funding;
using Growr.Actors.Lending;
using Growr.Actors.Payments;

namespace Growr.Actors.Tests.Simulation;

/// <summary>Answers: does any order of commands, losses, repeats and crashes lose, invent or lock up money?</summary>
[Slow]
public sealed class LostMessageTests
{
    private static readonly string[] Ends =
    [
        nameof(LoanEvents.LoanWrittenOff), nameof(FundingEvents.FundingRepaid), nameof(FundingEvents.RefundConfirmed),
        nameof(FundingEvents.DepositsUsed), nameof(FundingEvents.AccountClosed), nameof(LoanEvents.PlanSigned),
        nameof(LoanEvents.RecoveryReceived),
    ];

    private static readonly string[] Audited =
    [
        "funding CollectionReallocated", "funding CollectionReversed", "funding DisbursementReversed",
        "funding ReservationReleased", "loans RepaymentReversed", "loans DisbursementReversed",
    ];

    [Fact]
    public void No_order_of_commands_losses_and_crashes_moves_money_wrongly()
    {
        var (count, happened) = (Depth.Pick(30, 60, 300), new Dictionary<string, int>());
        var cases = Enum.GetNames<PaymentDirection>().Concat(Ends).Concat(Audited).ToList();
        Worlds.Play(count, seed => Play(seed, happened),
            until: _ => cases.TrueForAll(what => happened.GetValueOrDefault(what) > count / 30),
            summary: () => string.Join(", ", cases.Select(what => $"{happened.GetValueOrDefault(what)} {what}")));
    }

    private static void Play(int seed, Dictionary<string, int> happened)
    {
        var random = new Random(seed);
        var node = new SimulatedNode(random);
        var people = new SimulatedPeople(random, node);
        var (invariants, investors) = (new MoneyInvariants(node, people), new InvestorInvariants(random, node, people));
        var audit = new AuditInvariants(node);
        people.Open();
        for (var round = 0; round < 9; round++)
        {
            if (round == 8) people.WindUp();
            for (var i = 0; i < 20; i++)
            {
                if (round < 8) people.SaySomething();
                else people.AskForCapital();
                for (var moves = random.Next(12); moves > 0; moves--) node.Move();
            }
            audit.NothingDiffers();
            node.ComeToRest();
            invariants.Check();
            investors.Check();
            new BorrowerInvariants(node).Check();
        }
        audit.NothingDiffers();
        var audited = audit.EachLossAndDoublingIsFound();
        var paid = node.Entities.Select(one => one.Value.State).OfType<Payment>()
            .Where(one => one.Status == PaymentStatus.Confirmed);
        var ends = node.Entities.SelectMany(one => one.Value.Events).Select(@event => @event.GetType().Name)
            .Where(Ends.Contains);
        foreach (var what in paid.Select(payment => $"{payment.Facts!.Direction}").Concat(ends).Concat(audited))
            happened[what] = happened.GetValueOrDefault(what) + 1;
    }
}
