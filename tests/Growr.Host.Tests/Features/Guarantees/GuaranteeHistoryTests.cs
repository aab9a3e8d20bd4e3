using Growr.Actors.Common;
using Growr.Actors.Identity.Issuing;
using Growr.Actors.Identity.Jose;
using Growr.Actors.Identity.OpenId;
using Growr.Actors.Identity.Record;
using Growr.Actors.Lending;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Features.Guarantees;
using Growr.Features.Network.Partners;
using Growr.Features.OpenId;
using Growr.Features.Payments;
using Growr.Host.Tests.Features.MemberFiles;
using Growr.Host.Tests.Features.Network.Partners;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Hypercore.Crypto;
using Growr.Node.Jobs;
using Growr.Node.Running;
using static Growr.Host.Tests.Support.Lender;

namespace Growr.Host.Tests.Features.Guarantees;

/// <summary>What Amina's guarantee for Halima leaves in her record and her file.</summary>
public sealed class GuaranteeHistoryTests : IAsyncLifetime
{
    private PortalNode _node = null!;
    private Lender _lender = null!;
    private Member _halima = null!, _amina = null!;

    public async ValueTask InitializeAsync()
    {
        _node = await PortalNode.StartAsync(clock: new TestClock());
        _lender = await (await FoundAsync(_node.Api.Gate, hasProject: false)).WithGuaranteesAsync();
        _halima = await _lender.BorrowerAsync();
        _amina = await _lender.BorrowerAsync("Amina Yusuf");
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Fact]
    public async Task Her_record_counts_a_guarantee_as_given_then_unpaid_and_then_honoured()
    {
        Assert.Null(await CountsAsync(_amina));
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _lender.DemandAsync(loan, _node);
        await _node.PassAsync(29);
        Assert.Equal("1 0 0", await CountsAsync(_amina));
        await PassAsync(1);
        Assert.Equal("1 0 1", await CountsAsync(_amina));
        await _lender.DoAsync(new AddRepayment(loan, Kes("2060"), PaymentRail.Bank, "AMINA1", Guarantee: 1));
        Assert.Equal("1 1 0", await CountsAsync(_amina));

        Assert.Equal(9, (await _lender.AskAsync(new ListVCOffers())).Count);
        Assert.Equal(Codes.Forbidden, (await _lender.RefusalAsync(new SetVCOffer(Category, true))).Code);
    }

    [Fact]
    public async Task Her_demand_stays_unpaid_and_bars_her_when_the_other_guarantors_pay()
    {
        var project = await _lender.ProjectAsync("Large", terms => terms with { CurrencyMultiple = 100 },
            largest: "60000", security: new(3, RateE4.OneHundredPercent));
        var loan = (await _lender.ApplyAsync(_halima, project, "60000", duration: 12)).Key;
        var carol = await _lender.BorrowerAsync("Carol Wanjiku");
        await _lender.GuaranteeAsync(loan, _amina, "24000");
        await _lender.GuaranteeAsync(loan, await _lender.BorrowerAsync("Beth Akinyi"), "24000");
        await _lender.GuaranteeAsync(loan, carol, "12000");
        await _lender.PayOutAsync(loan, _halima);
        await _node.PassAsync(45);
        foreach (var days in (int[])[18, 28])
        {
            await _lender.TellAllAsync(loan);
            await _node.PassAsync(days);
            await _lender.AgreeAsync(new DemandGuarantees(loan, "Does not answer"));
        }
        await PassAsync(6);

        foreach (var number in (int[])[1, 2])
        {
            Assert.Equal(Kes("6601"), (await _lender.FiguresAsync(loan, number)).Due);
            await _lender.DoAsync(
                new AddRepayment(loan, Kes("6601"), PaymentRail.Bank, $"PAID{number}", Guarantee: number));
        }
        await PassAsync(1);

        Assert.Equal(Kes("3301"), (await _lender.FiguresAsync(loan, 3)).Due);
        var refused = await Assert.ThrowsAsync<RefusedError>(() => _lender.DraftAsync(carol));
        Assert.Contains("has not paid a demand", string.Concat(refused.Refusal.Reasons));
        Assert.Equal("1 0 1", await CountsAsync(carol));
        Assert.Equal("1 1 0", await CountsAsync(_amina));
    }

    [Fact]
    public async Task Another_lenders_criteria_read_it_from_her_keeper_and_not_from_their_own_blank_one()
    {
        await _lender.GuaranteedAsync(_halima, _amina);
        var other = await Partnering.FoundAsync(_node.Api.Gate);
        await _lender.DoAsync(new SetPartner(other.Did));
        await other.DoAsync(new SetPartner(_lender.Did, [Category]));
        await other.AskForAsync("""
            "version": 3, "credentials": [{"id": "stood", "categories": ["guarantee-history"]}], "rule": {"and": [
              {"==": [{"var": "stood.guarantees_given"}, 1]}, {"==": [{"var": "stood.guarantees_unpaid"}, 0]}]}
            """);
        var away = await Partnering.JoinAsync(other, _amina.Phone);
        Assert.Equal(Codes.NotEligible, (await Partnering.RefusalAsync(away.ApplyAsync())).Code);

        await away.LinkAsync(_lender, (await new Membership(_lender, _amina).ShareAsync(other, Category)).Code);
        Assert.Equal(LoanStatus.Approved, (await away.ApplyAsync()).Status);
    }

    [Fact]
    public async Task An_unpaid_demand_ends_the_history_in_her_wallet()
    {
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        using var pair = KeyPair.FromSeed(new byte[KeyPair.SeedBytes]);
        var proof = KeyProof.Sign($"{_node.Node.Settings.PublicUrl}/openid4vci/{_lender.Tenant}",
            (string)_lender.Gate.Get<OpenIdDesks>().Issuance.Nonce()["c_nonce"]!, _node.Node.Now,
            new Ed25519Signer(pair));
        var copy = await _lender.DoAsync(new CopyRecordToWallet(proof, Pin), _amina.Caller);
        await _lender.DoAsync(new FinishWalletMove(copy.Did), _amina.Caller);
        await _lender.DemandAsync(loan, _node);
        await PassAsync(29);
        var clean = Assert.Single(await ValidAsync());

        await PassAsync(1);
        Assert.NotEqual(clean, Assert.Single(await ValidAsync()));
        var text = await _lender.DoAsync(new CollectHistory(OfGuarantees: true), _amina.Caller);
        Assert.True(HeldCredential.TryRead(text!, out var history));
        Assert.Equal(1, (int)history.Content.CategoryClaims()["guarantees_unpaid"]!);
    }

    [Fact]
    public async Task A_guarantee_extends_the_retention_of_her_file_and_her_erasure_ends_the_history()
    {
        await _lender.KeepFilesAsync(years: 5);
        var own = await _lender.LendAsync(_amina, await _lender.ProjectAsync("Plain"));
        await _node.PassAsync(40);
        await _lender.PayOffAsync(own, more: "0.00");
        var loan = await _lender.GuaranteedAsync(_halima, _amina);
        await _node.PassAsync(40);
        await _lender.PayOffAsync(loan);
        var endedOn = _node.Clock.Today;
        await PassAsync(31);
        Assert.Equal("1 0 0", await CountsAsync(_amina));

        await _lender.DoAsync(new EraseUser(_amina.Id));
        Assert.Equal(endedOn.AddYears(5), (await _lender.RetainedAsync(_amina.Id)).RetainedUntil);
        Assert.Empty(await ValidAsync());
    }

    private async Task PassAsync(int days)
    {
        await _node.PassAsync(days);
        await _node.Node.IdleAsync();
    }

    private async Task<List<string>> ValidAsync() =>
    [
        .. from edge in (await _lender.AskAsync(new ListIssued(Category: Category))).Edges
           where edge.Node.State == CredentialState.Valid
           select edge.Node.Id,
    ];

    private async Task<string?> CountsAsync(Member member)
    {
        if ((await _lender.AskAsync(new ListVC(), member.Caller)).SingleOrDefault(one => one.Category == Category)
            is not { } held)
            return null;
        var claims = (await _lender.AskAsync(new GetVCDetails(held.Id), member.Caller))!.Claims;
        return $"{claims["guarantees_given"]} {claims["guarantees_honoured"]} {claims["guarantees_unpaid"]}";
    }

    private const string Category = "guarantee-history";
}
