using Growr.Actors.Common;
using Growr.Actors.Identity;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Lending;
using Growr.Features.OpenId;

namespace Growr.Host.Tests.Web.OpenId;

public sealed class AskedWalletsTests
{
    private static readonly DateTimeOffset Start = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly HandClock _clock = new() { Now = Start };
    private readonly AskedWallets _asked;

    public AskedWalletsTests() => _asked = new AskedWallets(_clock);

    [Fact]
    public void A_request_waits_until_its_end_and_no_longer()
    {
        var one = Asked("r1", "amina");
        Assert.Null(_asked.Keep(one));
        Assert.Equal(one, _asked.Find(one.Id));
        _clock.Now = one.ExpiresAt;
        Assert.Null(_asked.Find(one.Id));
    }

    [Fact]
    public void The_first_state_of_a_request_stays_its_state()
    {
        var one = Asked("r1", "amina");
        _asked.Keep(one);
        Assert.Null(_asked.Keep(one with { State = "other" }));
        Assert.Equal(one.State, _asked.Find(one.Id)!.State);
    }

    [Fact]
    public void One_person_cannot_fill_the_list_and_what_is_over_makes_room()
    {
        for (var i = 0; i < OpenIdLimits.RequestsOfOneMax; i++) Assert.Null(_asked.Keep(Asked($"r{i}", "amina")));
        Assert.Equal(Codes.RateLimited, _asked.Keep(Asked("more", "amina"))?.Code);
        Assert.Null(_asked.Keep(Asked("other", "juma")));
        _clock.Now = Start + IdentityLimits.RequestLifetime;
        Assert.Null(_asked.Keep(Asked("later", "amina")));
    }

    private AskedWallet Asked(string id, string by) => new(PresentationGateway.IdOf(new TenantId("ahero"), id), $"state-{id}", new ActorId(by), "did:key:z6Mk",
        new LoanFacts(new Money(1, Currency.Parse("KES")), 1, new Money(1, Currency.Parse("KES"))), new LoanContract(new LoanTerms { Type = LoanType.Flat, InterestRate = RateE4.Zero }, new Money(1, Currency.Parse("KES")), 1), _clock.Now + IdentityLimits.RequestLifetime);

    private sealed class HandClock : TimeProvider
    {
        public DateTimeOffset Now { get; set; }

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
