using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Actors.Projects;
using Growr.Actors.Tenancy;
using Growr.Features.Core;
using Growr.Features.Funding;
using Growr.Features.Investing;
using Growr.Features.Projects;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Node.Running;

namespace Growr.Host.Tests.Features.Investing;

[Slow]
public sealed class JuniorPaidTests
{
    [Fact]
    public async Task Senior_investors_get_a_letter_when_two_admins_pay_junior_capital_during_a_breach()
    {
        await using var mail = new MailInbox();
        await using var house = new LendingHouse { Mail = mail };
        var (lender, key) = (new Lender(house.Gate, new(house.Organization)), new ProjectKey(house.Project));
        Caller investor = new(Role.Investor, new(await Deals.IdAsync(house.Investor)), MembershipRules.Node, "test");
        var (source, today) = ((await lender.AskAsync(new GetProject(key)))!.Funding[0].Source, house.Clock.Today);
        await lender.DoAsync(new AddProjectFunding(
            key, source with { Id = "senior", Tranche = Tranche.Senior, LeverageFactor = FactorE4.Parse("4") }));
        await lender.DoAsync(new SetSeniorTerms(key, new([new(today.AddDays(1), RateE4.OneHundredPercent)], 10)));
        var (id, amount) = (new IntentId(await house.InvitedAsync(house.Investor, house.Project)), Lender.Kes("5000"));
        var contract = await lender.DoAsync(new AcceptInvitation(
            id, new() { Amount = amount, SourceId = "senior", InvestorAddress = "0110 2233" }), investor);
        await lender.DoAsync(new SignContract(id, contract.Hash, ApiClient.Password), investor);
        await lender.DoAsync(new Fund(
            key, new() { SourceId = "senior", Amount = amount, IntentId = id.Value, Proof = "IN", ValueDate = today }));

        await PayAsync(source.Id, intent: null);
        house.Clock.GoTo(today.AddDays(2));
        await new EndOfDay(house.Node, lender.Tenant).CloseAsync(today.AddDays(1));
        await PayAsync("senior", id.Value);
        await PayAsync(source.Id, intent: null);

        // The waiver's letter is written last.
        await lender.DoAsync(new WaiveBreach(id, house.Clock.Today, ApiClient.Password), investor);
        var letters = new List<string>();
        while (!letters.Exists(one => one.Contains("go on lending")) || !letters.Exists(IsAboutJunior))
            if (await mail.NextAsync() is var letter && letter.Contains("To: investor@"))
                letters.Add(letter);
        Assert.Single(letters, IsAboutJunior);

        static bool IsAboutJunior(string letter) => letter.Contains("has paid junior capital before you");

        async Task PayAsync(string to, string? intent)
        {
            var proposed = await lender.DoAsync(new ProposeRefund(key, new()
            {
                Kind = FundingKind.Principal,
                SourceId = to,
                IntentId = intent,
                Amount = Lender.Kes("1000"),
                Proof = Ids.NewRandom(),
                ValueDate = house.Clock.Today,
            }, "It has left already."));
            await lender.DoAsync(new ConfirmRefund(key, proposed.Row.Key), lender.SecondAdmin);
        }
    }
}
