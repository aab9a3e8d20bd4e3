using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Funding;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Funding;
using Growr.Features.Nostr;
using Growr.Features.Nostr.Gifts;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Features.Relays;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Features.Rails.Balances;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Microsoft.EntityFrameworkCore;
using static Growr.Host.Tests.Features.Nostr.NostrProject;

namespace Growr.Host.Tests.Features.Nostr;

[Collection(typeof(OnNostr)), Requires(Need.Node)]
public sealed class GiftTests(NostrHouse house, ITestOutputHelper output) : IAsyncDisposable
{
    private readonly string _secret = RandomNumberGenerator.GetHexString(64, lowercase: true);

    private NostrKey Giver => NostrKey.From(Convert.FromHexString(_secret))!;

    public async ValueTask DisposeAsync() => await house.Gate.PauseWalletsAsync();

    [Theory, EachWallet(Always = ["alby-cln", "coinos"])]
    public async Task A_wallet_takes_gifts_or_else_the_office_is_told_and_no_address_is_published(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        if (!EachWalletAttribute.TakesGifts(profile))
        {
            Assert.Null((await project.PublishedAsync()).Text("lud16"));
            Assert.Null((await project.Lender.AskAsync(new GetNostrProfile(project.Key)))!.LightningAddress);
            (await (await project.OfficeAsync()).GetAsync("office/money/wallets")).Says("It cannot take gifts");
            return;
        }
        await project.Wallet.SettleAsync(await project.InvoiceAsync(21));
        await project.PollAsync();
        Assert.Equal(Sat(21), await project.GiftSumAsync());
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task Nostr_tools_reads_the_profile_a_post_the_receipt_of_a_zap_and_the_private_message(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        var shown = await new ApiClient(house.Portal.Api.Endpoint).DataAsync(
            $$"""{ project(key: "{{project.Key}}") { npub } }""");
        var npub = shown.GetProperty("project").Text("npub");
        Assert.Equal(project.Author, $"{await house.Relay.CallAsync("decode", new { text = npub })}");
        var published = await project.PublishedAsync();
        Assert.EndsWith(GiftInvoices.Terms, published.Text("about"));
        Assert.Single(await house.Relay.ReadAsync(10002, project.Author));
        var post = await project.PostAsync($"First \"honey\" 🍯\nGive at {published.Text("lud16")}");
        Assert.Equal([post.Text], await project.PostsAsync());

        var request = await project.ZapRequestAsync(_secret, 2_100);
        var invoice = await project.InvoiceAsync(2_100, request);
        var hash = await project.Wallet.SettleAsync(invoice);
        await project.RestAsync();

        var receipt = NostrEvent.Read(Assert.Single(await project.ReceiptsAsync()))!;
        Assert.Equal([request, invoice], [.. receipt.Values("description"), .. receipt.Values("bolt11")]);
        var read = await house.Relay.CallAsync("checkZap", new { request, invoice });
        Assert.Equal("""{"fault":null,"sat":2100,"hasHash":true}""", $"{read}");
        var (entry, message) = (Assert.Single(await EntriesAsync(project)), Assert.Single(await MessagesAsync()));
        Assert.Equal((FundingKind.Donation, "gifts", Sat(2_100)),
            (entry.Row.Kind, entry.Row.FundingId, entry.Row.Amount));
        Assert.Equal((project.Author, entry.Receipt),
            (message.Text("pubkey"), message.Text("content")!.Split('\n')[^1]));
        Assert.Equal(hash, JsonElement.Parse(Base64Url.DecodeFromChars(entry.Receipt!.Split('.')[1])).Text("proof"));
        Assert.Equal("Go <3 ñ+🌽",
            Assert.Single(await project.ListAsync(new GetZaps(project.Key), Caller.Public)).Comment);
        output.WriteLine(
            $"interop: nostr-tools read the profile of {published.Text("lud16")}, a post, the receipt of its "
            + $"own zap of {entry.Row.Amount}, and the private message with the signed receipt");
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task Projects_of_one_name_have_their_own_addresses_and_a_plain_gift_reaches_only_one(string profile)
    {
        var (project, twin) =
            (await TakingGiftsAsync(house, profile: profile), await TakingGiftsAsync(house, profile: profile));
        Assert.Matches("^cafe-bees-[0-9a-f]{8}$", project.Name);
        Assert.NotEqual(project.Name, twin.Name);
        Assert.Equal("ERROR",
            (await twin.GetAsync($"lnurlp/{twin.Tenant}/{project.Name}?amount=21000")).Text("status"));
        await project.Lender.DoAsync(new UpdateProject(project.Key, new() { Name = "Honey" }));
        await project.RestAsync();

        await project.Wallet.SettleAsync(await project.InvoiceAsync(500));
        await project.RestAsync();

        await HasHashAsync(project, project.Offer.Text("metadata")!);
        Assert.Equal((Sat(500), Sat(0)), (await project.GiftSumAsync(), await twin.GiftSumAsync()));
        Assert.Empty(await project.ListAsync(new GetZaps(project.Key)));
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task A_zap_to_a_project_in_shillings_waits_for_a_rate_and_gets_its_receipt_then(string profile)
    {
        var amount = Lender.Kes("9000");
        var project = await TakingGiftsAsync(house,
            offer => offer with { Amount = amount, LoanMinAmount = amount, LoanMaxAmount = amount }, profile);
        await project.Wallet.SettleAsync(await project.InvoiceAsync(500, await project.ZapRequestAsync(_secret, 500)));
        await project.RestAsync();
        Assert.Empty(await project.ReceiptsAsync());

        foreach (var admin in await project.AdminsAsync())
            await project.Lender.DoAsync(new SetExchangeRate("BTC", amount.Currency, "10000000"), admin);
        await project.RestAsync(minutes: 10);
        Assert.Equal(Lender.Kes("50"), await project.GiftSumAsync());
        Assert.Single(await project.ReceiptsAsync());
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task A_forged_receipt_counts_nothing_even_with_the_right_key(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        var request = await project.ZapRequestAsync(_secret, 9_000);
        var key = house.Gate.Get<ProjectIdentities>().ZapKeyOf(project.Tenant, project.Key);
        var forged =
            ZapRequest.Stored(request).Receipt(key, await project.InvoiceAsync(9_000, request), house.Portal.Node.Now);
        await house.Relay.CallAsync("inject", new { @event = forged.ToJson() });
        await project.RestAsync(minutes: 2);

        Assert.Empty(await EntriesAsync(project));
        Assert.Empty(await project.ListAsync(new GetZaps(project.Key)));
        Assert.Null(Assert.Single(await project.ListAsync(new GetZapRequests(project.Key))).PaidAt);
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task Bad_requests_get_a_reason_that_any_site_may_read_and_never_reach_the_wallet(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        var (good, asked) =
            (await project.ZapRequestAsync(_secret, 21), (await project.Wallet.RequestsAsync("make_invoice")).Count);
        (string Amount, string Zap, string Reason)[] requests =
        [
            ("22000", good, "another amount"), ("21000", good.Replace("Go", "No"), "not signed"),
            ("21000", "{", "malformed"),
            ("21000", Giver.Sign(9734, 1, [["p", project.Author], ["p", Giver.Public]], "").ToJson(),
                "only this project"),
            .. ((string[])["", "-21000", "1000", "21500", "10000001000", new('9', 30)]).Select(one =>
                (one, "", "whole sat")),
        ];
        foreach (var (amount, zap, reason) in requests)
            Assert.Contains(reason, (await project.CallBackAsync(amount, zap)).Text("reason"));
        Assert.Equal(asked, (await project.Wallet.RequestsAsync("make_invoice")).Count);

        using var answer = await house.Http.GetAsync(new Uri(house.Portal.Pages, ".well-known/lnurlp/nobody"));
        Assert.Equal(["*"], answer.Headers.GetValues("Access-Control-Allow-Origin"));
        await project.Wallet.ModeAsync(new { invoice = new { description_hash = new string('0', 64) } });
        Assert.Contains("wallet does not answer", (await project.CallBackAsync("21000")).Text("reason"));
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task A_zap_to_a_closed_project_waits_for_an_admin_and_gets_no_receipt(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        var invoice = await project.InvoiceAsync(700, await project.ZapRequestAsync(_secret, 700));
        await project.Lender.DoAsync(new CloseProject(project.Key, "Ended"));
        var hash = await project.Wallet.SettleAsync(invoice);
        await project.RestAsync();

        Assert.Equal(hash, Assert.Single((await project.Lender.AskAsync(new ListUnmatched())).Edges).Node.Row.Proof);
        Assert.Equal(Sat(0), await project.GiftSumAsync());
        Assert.Empty(await project.ReceiptsAsync());
        Assert.Null((await project.PublishedAsync()).Text("lud16"));
        Assert.Equal("ERROR", (await project.CallBackAsync("21000")).Text("status"));
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task The_message_goes_once_to_the_inbox_of_the_giver_and_a_zap_that_is_taken_back_is_not_listed(
        string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        await house.Elsewhere.CallAsync("inject",
            new { @event = Giver.Sign(10050, 1, [["relay", $"{house.Relay.Url}"]], "").ToJson() });
        var hash = await project.Wallet.SettleAsync(
            await project.InvoiceAsync(21, await project.ZapRequestAsync(_secret, 21)));
        await project.RestAsync();
        var entry = Assert.Single(await EntriesAsync(project));
        await house.Gate.Get<GiftReceipts>().HearAsync(new(project.Tenant, project.Key, hash, entry.RecordedAt, entry),
            default);
        await project.Lender.PostAsync(
            new RevertFunding(project.Key, entry.Row.Key, "Sent back", EnteredWrongly: false));
        await project.RestAsync();

        Assert.Empty(await MessagesAsync());
        Assert.Equal(1, (await house.Relay.CallAsync("messages", new { secret = _secret })).GetArrayLength());
        Assert.Empty(await project.ListAsync(new GetZaps(project.Key)));
        Assert.Equal(Sat(0), await project.GiftSumAsync());
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task An_anonymous_zap_gets_no_message_and_only_five_of_its_relays_are_tried(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        string[] relays = ["relays", "none", .. Enumerable.Range(0, 5).Select(n => $"{house.Elsewhere.Url}{n}"),
            $"{house.Relay.Url}"];
        var request = Giver.Sign(9734, 1, [["p", project.Author], ["anon"], relays], "").ToJson();
        await project.Wallet.SettleAsync(await project.InvoiceAsync(21, request));
        await project.RestAsync();

        Assert.Single(await project.ReceiptsAsync());
        Assert.Empty(await house.Relay.ReadAsync(9735, project.Offer.Text("nostrPubkey")!));
        Assert.Empty(await MessagesAsync());
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task Unpaid_invoices_are_limited_store_no_event_block_no_repayment_and_are_forgotten(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        var (lender, member) = (project.Lender, await project.Lender.BorrowerAsync());
        var (stored, late) = (Events(), await AskAsync(0));
        for (var count = 1; count < GiftLimits.UnpaidPerProjectMax; count++)
        {
            if (count == GiftLimits.UnpaidPerClientMax) await ArrivalTests.RefusesAsync(Codes.RateLimited, AskAsync(0));
            await AskAsync(count / GiftLimits.UnpaidPerClientMax);
        }
        await ArrivalTests.RefusesAsync(Codes.RateLimited, AskAsync(999));
        await project.RestAsync();
        Assert.Equal(stored, Events());

        var loan = await lender.LendAsync(member);
        foreach (var admin in await project.AdminsAsync())
            await lender.DoAsync(new SetExchangeRate("BTC", Currency.Parse("KES"), "10000000"), admin);
        var announced =
            await lender.DoAsync(new AnnouncePayment(loan, Lender.Kes("500"), Provider: "LIGHTNING"), member.Caller);
        await project.Wallet.SettleAsync(announced.PayTo!.Invoice!);
        await project.RestAsync();
        Assert.Equal(Lender.Kes("500"), Assert.Single((await lender.LoanAsync(loan)).Payments).Amount);

        // One is paid just before the wallet goes away for three days.
        await project.Wallet.ModeAsync(new { errors = new { list_transactions = "INTERNAL" } });
        await project.Wallet.SettleAsync(late);
        await project.RestAsync(minutes: 3 * 24 * 60);
        await project.Wallet.ModeAsync();
        await project.PollAsync();
        await project.PollAsync();
        Assert.Equal((Sat(21), 1),
            (await project.GiftSumAsync(), await CountAsync(db => db.GiftsOf(project.Tenant, project.Key))));
        Assert.Equal(2, await CountAsync(db => db.Places.Where(row => row.TenantId == project.Tenant.Value)));

        int Events() => house.Portal.Node.Journal.Read(project.Tenant, 0, 10_000).Count;

        Task<string> AskAsync(int client) => house.Gate.Get<GiftInvoices>()
            .InvoiceAsync(new(project.Tenant.Value, project.Name, "21000", null, $"client {client}"), default);
    }

    [Theory, EachWallet(NeedsGifts = true, Always = ["alby"])]
    public async Task A_gift_that_settles_after_its_invoice_was_forgotten_is_shown_to_the_office(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        var (office, invoice) = (new WalletOffice(project.Lender, Sat(0).Currency), await project.InvoiceAsync(700));
        await project.RestAsync(minutes: 25 * 60);
        await project.PollAsync();
        Assert.Equal(0, await CountAsync(db => db.GiftsOf(project.Tenant, project.Key)));

        await project.Wallet.SettleAsync(invoice);

        var isListed = profile != "lnbits";
        Assert.Equal((null, isListed ? null : "700"), (await office.BalanceAsync("LIGHTNING")).Differences());
        foreach (var late in await office.PaymentsAsync())
            await office.DoAsync(new AssignArrival(late.Key, SourceId: "gifts", ProjectKey: project.Key, IsGift: true));
        Assert.Equal(isListed ? [Sat(700)] : [], (await EntriesAsync(project)).Select(one => one.Row.Amount));
    }

    [Fact, Requires(Need.Deep)]
    public async Task A_crowd_does_not_pile_up_before_a_slow_wallet()
    {
        var project = await TakingGiftsAsync(house);
        await project.Wallet.ModeAsync(new { silent = (string[])["make_invoice"] });
        var crowd = Enumerable.Range(0, GiftLimits.WaitingMax + 2).Select(_ => project.CallBackAsync("21000")).ToList();
        Assert.StartsWith("Too many", (await await Task.WhenAny(crowd)).Text("reason"));

        await project.Wallet.ModeAsync();
        Assert.True((await Task.WhenAll(crowd)).Count(one => one.Text("pr") is not null) >= GiftLimits.WaitingMax);
    }

    [Theory, EachWallet(NeedsGifts = true)]
    public async Task A_suspended_organization_takes_no_gifts_and_a_deleted_one_leaves_no_rows(string profile)
    {
        var project = await TakingGiftsAsync(house, profile: profile);
        var (lender, tenant) = (project.Lender, project.Tenant);
        await project.PostAsync("First honey");
        await project.Wallet.SettleAsync(await project.InvoiceAsync(21, await project.ZapRequestAsync(_secret, 21)));
        await project.RestAsync();
        Assert.Equal(2,
            await new NostrFile(house.Gate.Get<AccountsStore>()).LinesAsync(tenant, (_, _, _) => []).CountAsync());

        await project.InvoiceAsync(21);
        var capital = (await house.Portal.Node.Funding.Find(tenant, lender.Project))!.Rows[0].Row.Key;
        await lender.PostAsync(new RevertFunding(lender.Project, capital, "Ends", EnteredWrongly: false));
        var suspended = await lender.DoAsync(new SuspendOrganization(tenant, "Ends"), lender.Operator);
        Assert.StartsWith("No project takes", (await project.CallBackAsync("21000")).Text("reason"));
        await lender.DoAsync(new DeleteOrganization(tenant, suspended.Name), lender.Operator);

        await Wait.UntilAsync(async () => await CountAsync(db => db.GiftsOf(tenant, project.Key))
            + await CountAsync(db => db.EventsOf(tenant, project.Key))
            + await CountAsync(db => db.NostrProfiles.Where(row => row.TenantId == tenant.Value)) == 0);
        Assert.Equal("ERROR", (await project.GetAsync($".well-known/lnurlp/{project.Name}")).Text("status"));
    }

    private static async Task HasHashAsync(NostrProject project, string text) => Assert.Equal(
        Convert.ToHexStringLower(ShortHashes.Sha256(text)),
        (await project.Wallet.RequestsAsync("make_invoice"))[^1].Text("description_hash"));

    private Task<int> CountAsync<T>(Func<AccountsDb, IQueryable<T>> rows) =>
        house.Gate.Get<AccountsStore>().DoAsync(db => rows(db).CountAsync());

    private async Task<FundingRowView[]> EntriesAsync(NostrProject project) =>
        [.. (await house.Portal.Node.Funding.Find(project.Tenant, project.Key))!.Rows];

    private async Task<JsonElement[]> MessagesAsync() =>
        [.. (await house.Elsewhere.CallAsync("messages", new { secret = _secret })).EnumerateArray()];
}
