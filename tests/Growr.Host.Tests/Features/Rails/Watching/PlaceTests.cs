using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Investing;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Documents;
using Growr.Host.Tests.Web.Api;
using static Growr.Host.Tests.Features.Rails.Watching.MemoryRail;

namespace Growr.Host.Tests.Features.Rails.Watching;

[Slow, Collection(nameof(WalletHouse))]
public sealed class PlaceTests(WalletHouse house) : WatchedTests(house)
{
    private const FundingNetwork Network = FundingNetwork.Rootstock;

    [Fact]
    public async Task The_API_takes_a_wallet_without_a_url_and_shows_where_to_pay_and_what_came()
    {
        var (admin, (intent, paid)) = (await Office.Lender.AdminAsync(Office.Lender.Operator), await CapitalAsync());
        var session =
            (await Office.Gate.Get<Logins>().BeginAsync(admin.User, Proof.Registration, Attempt.New())).Shown();
        var client = new ApiClient(House.Portal.Api.Endpoint, session.AccessToken, session.RefreshToken);
        await SeeAsync(paid with { Units = "400000" });

        var asked = await client.DataAsync($$"""
            mutation {
              connectRail(commandId: "a", provider: "CHAIN", settings: [{ name: "xpub", value: "{{Xpub}}2" }]) {
                wallet { lastBlock proposal { id addressesToType } } }
              announceFunding(commandId: "b", intentId: "{{intent}}") {
                payTo { address invoice uri token units rate until } } }
            """);
        var came = await client.DataAsync(
            "{ getPayments { edges { node { confirmationsNeeded proofUrl token { units } rate { value } } } } }");

        Assert.All(["\"addressesToType\":2", "\"600000\"", paid.Place], part => Assert.Contains(part, $"{asked}"));
        Assert.Contains("\"400000\"", $"{came}");
    }

    [Fact]
    public async Task Only_another_person_connects_a_wallet_and_only_the_one_that_they_saw()
    {
        var first = await Office.Lender.AdminAsync(Office.Lender.Operator);
        var (puppet, key) = (await Office.Lender.AdminAsync(first), Ids.NewRandom());
        var (old, seen) = (await ProposeAsync(), await ProposeAsync());

        await RefusedAsync(Codes.Forbidden, Office.DoAsync(seen, first));
        await RefusedAsync(Codes.Forbidden, Office.DoAsync(seen, puppet));
        await RefusedAsync(Codes.Conflict, Office.DoAsync(old));
        await RefusedAsync(Codes.Validation, Office.DoAsync(seen with { FirstAddress = NewAddress() }), "firstAddress");
        await RefusedAsync(Codes.Validation, Office.DoAsync(seen with { FirstLoansAddress = null }));
        await Office.DoAsync(new BlockUser(first.User, "Left."));
        await RefusedAsync(Codes.Forbidden, Office.DoAsync(seen));
        await Office.DoAsync(new RejectRail(Chain, seen.ProposalId));
        await RefusedAsync(Codes.Conflict, Office.DoAsync(seen));
        Assert.Equal(Xpub, (await Office.RailAsync(Chain)).Settings[0].Value);
        await RefusedAsync(Codes.RailUnavailable, Office.DoAsync(new ConnectRail("BITCOIN", null, [])));

        async Task<ConfirmRail> ProposeAsync() => new(
            Chain, (await Office.DoAsync(new ConnectRail(Chain, null, [new("xpub", key)]), first)).Wallet!.Proposal!.Id,
            AddressAt(key, Branch.Capital, 0), AddressAt(key, Branch.Loans, 0));
    }

    [Fact]
    public async Task A_replaced_or_disconnected_wallet_stays_watched_and_is_nobody_elses()
    {
        await ConnectInvoicesAsync();
        var (loan, paid) = await RepaymentAsync();
        var invoice = PaymentOf(await Office.PayToAsync(Invoices, loan, 2_000));
        await ConnectAsync(Ids.NewRandom());
        await ConnectInvoicesAsync(Ids.NewRandom());
        var next = PaymentOf(await Office.PayToAsync(Chain, loan, 30_000));
        await Office.DoAsync(new DisconnectRail(Chain));
        await RefusedAsync(Codes.RailUnavailable, Office.PayToAsync(Chain, loan, 30_000));

        await Task.WhenAll(SeeAsync(paid), SeeAsync(next), SeeAsync(invoice, Invoices));

        Assert.NotEqual(paid.Place, next.Place);
        Assert.Equal(Office.Of(132_000), await Office.RepaidAsync(loan));
        await RefusedAsync(Codes.Duplicate, ConnectAsync(Xpub));
        await ConnectInvoicesAsync();
        Assert.Null((await Office.RailAsync(Invoices)).Settings[0].Value);
        Office = await House.OfficeAsync();
        await RefusedAsync(Codes.Duplicate, ConnectAsync(Xpub));
        await RefusedAsync(Codes.Duplicate, ConnectInvoicesAsync());
    }

    [Fact]
    public async Task A_loan_keeps_its_address_until_it_is_paid_and_gets_none_that_has_had_money()
    {
        var (loan, paid) = await RepaymentAsync();
        var again = new AnnouncePayment(loan, Office.Of(500), Provider: Chain);
        Assert.Equal(paid.Place, (await Office.Gate.DoAsync(Second, "once", again)).PayTo!.Address);
        await SeeAsync(paid with { Confirmations = 0 });
        Assert.Equal(ArrivalDoubt.UnknownPlace, (await SeeAsync(Payment(AddressAt(Xpub, Branch.Loans, 1), 900))).Doubt);

        Assert.Equal(AddressAt(Xpub, Branch.Loans, 2), (await Office.PayToAsync(Chain, loan, 500)).Address);
        Assert.Equal(paid.Place, (await Office.Gate.DoAsync(Second, "once", again)).PayTo!.Address);
        await RefusedAsync(Codes.Conflict, Office.Gate.DoAsync(Second, "once", again with { Amount = Office.Of(600) }));
        await RefusedAsync(Codes.Validation, Office.PayToAsync(Chain, loan, 9), "amount");
        await RefusedAsync(Codes.Validation, Office.PayToAsync(Chain, loan, 500, "USDT"), "token");
        await RefusedAsync(Codes.RateLimited, Task.WhenAll(Enumerable.Range(0, 11).Select(_ => Office.DoAsync(again))));
    }

    [Fact]
    public async Task Addresses_that_are_asked_for_at_once_differ_and_fifteen_unpaid_ones_warn()
    {
        var (places, kind) = (Office.Gate.Get<PayPlaces>(), House.Rails.Chain);
        var given = await Task.WhenAll(Enumerable.Range(0, 14).Select(GiveAsync));
        Assert.Equal(Enumerable.Range(0, 14), given.Select(one => one.Number).Order());
        Assert.False((await Office.RailAsync(Chain)).Wallet!.IsGapLarge);

        await GiveAsync(14);
        Assert.True((await Office.RailAsync(Chain)).Wallet!.IsGapLarge);
        await SeeAsync(Payment(AddressAt(Xpub, Branch.Loans, 9), 500) with { Confirmations = 0 });
        Assert.Equal(9, (await Office.RailAsync(Chain)).Wallet!.Gap);

        Task<GivenPlace> GiveAsync(int loan) => places.GiveAsync(
            Office.Tenant, kind, new($"{loan}", PlacePurpose.OfLoan(Office.Project, new($"l{loan}"))), default);
    }

    [Fact]
    public async Task A_typed_address_is_watched_without_a_wallet_and_an_admin_says_whose_an_odd_amount_is()
    {
        Office = await House.OfficeAsync();
        await RefusedAsync(Codes.Validation, Office.SourceAsync(Network), "source.fundingAddress");
        var address = NewAddress();
        var source = await Office.SourceAsync(Network, "SAT", $"0x{address[2..].ToUpperInvariant()}");

        Assert.True((await SeeAsync(Payment(address, 70_000))).IsCounted);
        Assert.True(await Office.DoAsync(new CreateListener(Office.Project, source)));
        var (intent, investor) = await Office.IntentAsync(source, 400_000, NewAddress());
        var part = (await Office.DoAsync(new AnnounceFunding(intent, Office.Of(150_000)), investor)).PayTo;
        await SeeAsync(PaymentOf(part));
        Assert.Equal(ArrivalDoubt.UnknownInvestor, (await SeeAsync(Payment(address, 123_000))).Doubt);
        Assert.Equal(ArrivalDoubt.OtherToken, (await SeeAsync(Payment(address, long.MaxValue, "DOC"))).Doubt);
        await SeeAsync(Payment(address, 250_000));
        Assert.Equal(Office.Of(400_000), await FundedAsync(intent));
    }

    [Fact]
    public async Task A_typed_address_has_a_known_token_and_one_purpose()
    {
        var address = AddressAt(Xpub, Branch.Capital, 0);
        await RefusedAsync(Codes.Validation, Office.SourceAsync(Network, "USDT", address), "source.tokenName");
        await RefusedAsync(Codes.Validation, Office.SourceAsync(Network, address: "0x12"), "source.fundingAddress");
        await Office.SourceAsync(Network, address: address);
        var offer = (await Office.AskAsync(new GetProject(Office.Project)))!.Offer;
        var draft = Office with { Project = (await Office.DoAsync(new CreateProject(offer with { Name = "B" }))).Key };
        await draft.SourceAsync(Network, address: AddressAt(Xpub, Branch.Loans, 0));
        var given = (await CapitalAsync()).Paid.Place;
        await RepaymentAsync();
        await Office.PollAsync();

        Assert.Equal(AddressAt(Xpub, Branch.Capital, 1), given);
        await RefusedAsync(Codes.Duplicate, Office.DoAsync(new ActivateProject(draft.Project)));
        foreach (var office in (WalletOffice[])[Office, draft, await House.OfficeAsync()])
            foreach (var used in (string[])[address, given, AddressAt(Xpub, Branch.LoansChange, 3)])
                await RefusedAsync(Codes.Duplicate, office.SourceAsync(Network, "DOC", used));
    }

    [Fact]
    public async Task The_contract_names_the_address_and_the_risk_and_each_payer_sees_only_their_own_money()
    {
        var source = await Office.SourceAsync(Network);
        var (intent, investor) = await Office.IntentAsync(source, 400_000, NewAddress());
        var (other, (loan, borrower)) = (await CapitalAsync(), await Office.LoanAsync());
        var paid = PaymentOf((await Office.DoAsync(new AnnounceFunding(intent), investor)).PayTo);
        await SeeAsync(paid with { Confirmations = 1 });
        await RefusedAsync(Codes.IllegalState, Office.DoAsync(new WithdrawIntent(intent), investor));
        await SeeAsync(other.Paid);
        await SeeAsync(PaymentOf(await Office.PayToAsync(Chain, loan, 500)));

        var contract = (await Office.AskAsync(new GetContract(intent), investor))!;
        var text = DocumentSamples.TextOf(new(contract.Title, Convert.FromBase64String(contract.Content)));
        Assert.All([paid.Place, "we carry the risk", "contract/17"], words => Assert.Contains(words, text));
        var own = Assert.Single((await Office.AskAsync(new GetPayments(IntentId: intent), investor)).Edges).Node;
        Assert.Equal((1, 3), (own.Confirmations, own.ConfirmationsNeeded));
        Assert.Equal($"https://chain.example/{paid.Proof[..64]}", own.ProofUrl);
        var repaid = await Office.AskAsync(new GetPayments(LoanKey: loan), borrower.Caller);
        Assert.Null(Assert.Single(repaid.Edges).Node.ProofUrl);
        await RefusedAsync(Codes.NotFound, Office.AskAsync(new GetPayments(IntentId: other.Intent), investor));
        await RefusedAsync(Codes.NotFound, Office.AskAsync(new GetPayments(LoanKey: loan), investor));
        await RefusedAsync(Codes.NotFound, Office.AskAsync(new GetPayments(IntentId: intent), borrower.Caller));
        await RefusedAsync(Codes.Forbidden, Office.AskAsync(new GetPayments(Office.Project), borrower.Caller));
        await RefusedAsync(Codes.IllegalState, Office.DoAsync(new AnnounceFunding(other.Intent)));
        var page = await Office.AskAsync(new GetPayments { First = 2 });
        var rest = await Office.AskAsync(new GetPayments { After = page.PageInfo.EndCursor });
        Assert.Equal(await Office.PaymentsAsync(), page.Edges.Concat(rest.Edges).Select(edge => edge.Node));
    }
}
