using Growr.Features.Loans;
using Growr.Host.Tests.Features.Credentials;
using Growr.Host.Tests.Features.Loans;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Web.Portals.Lending;

/// <summary>What offers and the record say of a borrower's earlier loans. The project allows two at a time.</summary>
public sealed class BorrowerPageTests(LendingHouse house) : IAsyncLifetime
{
    private Lender _lender = null!;
    private Member _member = null!;
    private PageClient _pages = null!;

    private string Wish => $"{_lender.Project}?amount=9000&duration=3";

    public async ValueTask InitializeAsync()
    {
        _lender = await Lender.FoundAsync(house.Gate, number: Lender.NextNumber());
        _member = await _lender.BorrowerAsync();
        _pages = await new Membership(_lender, _member).BrowserAsync(house.Public.Endpoint);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task An_offer_says_when_the_borrower_can_borrow_again_and_until_then_takes_only_a_top_up()
    {
        var first = await _lender.LoanAsync(await _lender.LendAsync(_member));
        (await _pages.GetAsync("my/offers")).Omits("A further loan");
        await _lender.LendAsync(_member);

        foreach (var place in (string[])["my/offers", $"my/offers/{_lender.Project}", $"my/offers/{Wish}"])
            (await _pages.GetAsync(place)).Reads($"that is on {first.EndDate:d MMM yyyy}.", "must pay off");
        (await _pages.PostAsync($"my/offers/{Wish}", "apply", "consent=yes")).Says("Correct the marked fields.");

        await WalletMoveTests.RepayAsync(_lender, first.Key);
        (await _pages.GetAsync("my/offers")).Omits("A further loan");
    }

    [Fact]
    public async Task Neither_borrower_nor_agent_is_offered_a_second_application()
    {
        var open = await _lender.ApplyAsync(_member, _lender.Project);
        var agent = await new Membership(_lender, _lender.Agent).BrowserAsync(house.Public.Endpoint);

        var own = await _pages.GetAsync($"my/offers/{Wish}");
        var helped = await agent.GetAsync($"office/people/{_member.Id}/apply/{Wish}");
        Assert.All([own, helped], page => page.Says("Another application is open."));
        Assert.DoesNotMatch("data-name=\"(apply|wallet|ask)", own.Html + helped.Html);

        await _lender.DoAsync(new CancelLoan(open.Key, "It is too little."), _member.Caller);
        (await _pages.GetAsync($"my/offers/{Wish}")).Says("Apply for KES 9,000.00");
    }

    [Fact]
    public async Task The_record_shows_repayments_and_what_credentials_say_but_no_keys()
    {
        await WalletMoveTests.RepayAsync(_lender, await _lender.LendAsync(_member));
        await _lender.LendAsync(_member);

        var record = await _pages.GetAsync("my/record");

        record.Reads("You have repaid KES 6,000.00", "Instalments paid: 0 of 3", "Print it for", "Standing Good");
        record.Omits("did:");
    }
}
