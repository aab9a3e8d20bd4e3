using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Marketplace.Investing;
using Growr.Actors.Projects;
using Growr.Actors.Swarm;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Investing;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Network.Guests;

[Slow]
public sealed class GuestTermsTests
{
    [Fact]
    public async Task A_guest_reads_terms_and_breach_and_waives_it_and_admins_and_investors_get_letters()
    {
        await using var mail = new MailInbox();
        await using var house = new LendingHouse { Mail = mail, Changed = usual => usual.In(TestNetwork.Usual) };
        await using var peer = await LonePeer.StartAsync();
        var (lender, key) = (new Lender(house.Gate, new(house.Organization)), new ProjectKey(house.Project));
        var (guest, today) = (await TestGuest.OfAsync(house, peer.Peers), house.Clock.Today);
        var own = (await lender.AskAsync(new GetProject(key)))!.Funding[0].Source;
        await lender.DoAsync(new AddProjectFunding(
            key, own with { Id = "senior", Tranche = Tranche.Senior, LeverageFactor = FactorE4.Parse("4") }));
        var intentId = await guest.InvitedAsync(house.Project);
        Assert.Equal((null, null), ((await guest.StatementAsync()).Terms, (await guest.StatementAsync()).Health));

        var terms = new SeniorTerms([new(today.AddDays(1), RateE4.OneHundredPercent)], CureDays: 10);
        await lender.DoAsync(new SetSeniorTerms(key, terms));
        await guest.StepAsync(InvestAction.AcceptInvitation,
            new { intentId, commitment = Deals.Commitment(did: guest.Did, source: "senior") });
        await guest.SignAsync(intentId);
        await PayInAsync("5000", intentId, null);
        await PayInAsync("1000", null, await Deals.IdAsync(house.Investor));
        house.Clock.GoTo(today.AddDays(2));
        await new EndOfDay(house.Node, lender.Tenant).CloseAsync(today, today.AddDays(1), TestGuest.Stop);

        var statement = await guest.StatementAsync();
        Assert.Equal((terms, HealthState.Curing, Lender.Kes("1006000"), Lender.Kes("6000")),
            (statement.Terms, statement.Health!.State, statement.Health.Cash, statement.Health.SeniorPrincipal));
        Assert.Contains("To: admin@kisumu.example", await ReadersAsync("does not keep its terms", count: 3));

        Assert.True(statement.Takes(InvestAction.WaiveBreach));
        Assert.Equal(Codes.NotFound, await TestGuest.CodeAsync(
            () => guest.Another().StepAsync(InvestAction.WaiveBreach, new { intentId, until = today.AddDays(9) })));
        statement = await guest.StepAsync(InvestAction.WaiveBreach, new { intentId, until = today.AddDays(9) });
        Assert.Equal((HealthState.Waived, today.AddDays(9)), (statement.Health!.State, statement.Health.WaivedUntil));

        var refund = await lender.PostAsync(new Refund(
            key, new()
            {
                Kind = FundingKind.Principal,
                SourceId = "senior",
                Amount = Lender.Kes("1000"),
                Proof = "OUT-1000",
                ValueDate = today,
            }));
        await lender.PostAsync(new RevertFunding(key, refund.Row.Key, "The account is closed", EnteredWrongly: false));
        Assert.Single(await ReadersAsync("did not reach you", count: 1));

        async Task<HashSet<string>> ReadersAsync(string subject, int count)
        {
            var told = new HashSet<string>();
            while (told.Count < count)
                if (await mail.NextAsync() is var letter && letter.Contains(subject, StringComparison.Ordinal))
                    told.Add(letter.Split('\n').First(line => line.StartsWith("To: ", StringComparison.Ordinal)));
            return told;
        }

        Task PayInAsync(string amount, string? intent, string? investor) => lender.DoAsync(new Fund(key, new()
        {
            SourceId = "senior",
            Amount = Lender.Kes(amount),
            IntentId = intent,
            InvestorRef = investor,
            Proof = $"IN-{amount}",
            ValueDate = today,
        }));
    }
}
