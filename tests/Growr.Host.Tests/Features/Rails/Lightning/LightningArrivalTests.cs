using System.Text;
using System.Text.Json;
using Growr.Actors.Projects;
using Growr.Actors.Rails;
using Growr.Features.Accounts;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Watching;

namespace Growr.Host.Tests.Features.Rails.Lightning;

[Requires(Need.Node)]
public sealed class LightningArrivalTests(LightningHouse house) : LightningTests(house)
{
    [Theory, EachWallet]
    public async Task Without_any_notification_only_our_invoice_counts_from_a_long_list_and_once(string profile)
    {
        await BeginAsync(profile);
        var (loan, _) = await Office.LoanAsync();
        var invoice = await Ours.InvoiceAsync(loan, 21_000);
        await Sim.OthersAsync(45);
        var hash = await Sim.SettleAsync(invoice, new { amount = 21_000_999 });
        Assert.Equal(21_000, await Ours.ReviewAsync(loan, 21_000));
        Assert.Equal(21_000, await Ours.RepaidAsync(loan, minutes: 11));
        var listed = await Office.PaymentsAsync();
        Assert.Equal(profile != "primal", Assert.Single(listed, one => one.IsCounted).Proof == hash);
        Assert.Equal(Ours.ShowsProof ? 1 : 46, listed.Count);
        Assert.Matches("^Growr [0-9a-f]{10}$", Bolt11.Read(invoice)!.Description);
    }

    [Theory, EachWallet]
    public async Task An_invoice_that_is_settled_hours_after_it_expired_counts(string profile)
    {
        await BeginAsync(profile);
        var (loan, _) = await Office.LoanAsync();
        var invoice = await Ours.InvoiceAsync(loan, 1);
        Assert.Equal(0, await Ours.RepaidAsync(loan, minutes: 300));
        await Sim.SettleAsync(invoice);
        Assert.Equal(1, await Ours.ReviewAsync(loan, 1, minutes: 10));
    }

    [Theory, EachWallet]
    public async Task A_locked_wallet_shows_since_when_it_is_silent_and_its_money_is_found_weeks_later(string profile)
    {
        await BeginAsync(profile);
        var (loan, _) = await Office.LoanAsync();
        var (invoice, since) = (await Ours.InvoiceAsync(loan, 5000), Ours.Portal.Node.Now);
        await Sim.ModeAsync(new { silent = true, hangsUp = true });
        await Sim.SettleAsync(invoice);
        await Office.PollAsync();
        await RefusedAsync("does not answer", () => Ours.InvoiceAsync(loan, 6000));
        Assert.Equal(0, await Ours.RepaidAsync(loan, minutes: 20 * Day));
        Assert.Equal(since, Assert.Single((await RailAsync()).Refusals).Since);
        await Sim.ModeAsync();
        Assert.Equal(5000, await Ours.ReviewAsync(loan, 5000));
        Assert.Empty((await RailAsync()).Refusals);
    }

    [Theory, EachWallet]
    public async Task A_new_connection_finds_the_invoices_of_a_deleted_one_whose_silence_ends(string profile)
    {
        await BeginAsync(profile);
        var (loan, _) = await Office.LoanAsync();
        var invoice = await Ours.InvoiceAsync(loan, 5000);
        await Ours.ConnectAsync((await Sim.ConnectAgainAsync()).Connection);
        await Sim.ModeAsync(new { deleted = 1, hangsUp = true });
        await Sim.SettleAsync(invoice);
        Assert.Equal(5000, await Ours.ReviewAsync(loan, 5000, minutes: 11));
        Assert.Single((await RailAsync()).Refusals);
        Assert.Equal(5000, await Ours.RepaidAsync(loan, minutes: 8 * Day));
        Assert.Empty((await RailAsync()).Refusals);
    }

    [Theory, EachWallet(Always = ["alby"])]
    public async Task What_is_settled_with_a_wrong_preimage_or_amount_waits_for_an_admin(string profile)
    {
        await BeginAsync(profile);
        var (loan, _) = await Office.LoanAsync();
        await Sim.SettleAsync(await Ours.InvoiceAsync(loan, 5000), new { preimage = new string('0', 64) });
        await Sim.SettleAsync(await Ours.InvoiceAsync(loan, 6000), new { amount = 60_000_000 });
        await Sim.SettleAsync(await Ours.InvoiceAsync(loan, 7000), new { amount = 6_999_999 });
        var doubt = profile == "primal" ? ArrivalDoubt.UnknownPlace : ArrivalDoubt.UnsurePayment;
        Assert.Equal(3, (await Office.PaymentsAsync()).Count(one => one.Doubt == doubt));
        Assert.Equal(0, await Ours.RepaidAsync(loan));
    }

    [Theory, EachWallet(Always = ["nip47"])]
    public async Task An_entry_that_a_later_look_up_explains_is_withdrawn_even_if_an_admin_has_booked_it(string profile)
    {
        await BeginAsync(profile);
        var ((loan, _), listed) = (await Office.LoanAsync(), WalletBench.Json("{'payment_hash':null,'invoice':null}"));
        await Sim.ModeAsync(new { listed, errors = new { lookup_invoice = "INTERNAL" } });
        var hash = await Sim.SettleAsync(await Ours.InvoiceAsync(loan, 5000));
        await Office.DoAsync(new AssignArrival(Assert.Single(await Office.PaymentsAsync()).Key, loan));
        await Sim.ModeAsync(new { listed });
        await Ours.PassAsync(5);
        Assert.Equal(5000, await Ours.RepaidAsync(loan));
        Assert.Equal(
            Ours.ShowsFailure, Assert.Single(await Office.PaymentsAsync(), one => one.IsCounted).Proof == hash);
    }

    [Theory, EachWallet]
    public async Task An_eleventh_invoice_in_an_hour_is_refused_without_blame(string profile)
    {
        await BeginAsync(profile);
        var (loan, _) = await Office.LoanAsync();
        foreach (var sat in Enumerable.Range(100, 10))
            await Ours.InvoiceAsync(loan, sat);
        await RefusedAsync("requested too often", () => Ours.InvoiceAsync(loan, 200));
    }

    [Theory, EachWallet]
    public async Task Two_loans_never_get_the_same_hash(string profile)
    {
        await BeginAsync(profile);
        var ((first, _), (second, _)) = (await Office.LoanAsync(), await Office.LoanAsync());
        await Sim.ModeAsync(new { invoice = new { preimage = new string('1', 64) } });
        await Ours.InvoiceAsync(first, 5000);
        await RefusedAsync("no invoice", () => Ours.InvoiceAsync(second, 5000));
    }

    [Theory, EachWallet]
    public async Task An_investor_who_pays_an_invoice_gets_a_receipt(string profile)
    {
        await BeginAsync(profile);
        var source = await Office.SourceAsync(FundingNetwork.Lightning);
        var (intent, investor) = await Office.IntentAsync(source, 80_000, "ines@wallet.example");
        await Sim.SettleAsync((await Office.DoAsync(new AnnounceFunding(intent), investor)).PayTo.Invoice!);
        var came = Assert.Single(await Office.PaymentsAsync());
        if (!Ours.ShowsProof)
            await Office.DoAsync(new AssignArrival(came.Key, IntentId: intent));
        var entry = Assert.Single((await Office.AccountAsync()).Rows, one => one.Row.Proof == came.Proof);
        Assert.Equal((Office.Of(80_000), true), (entry.Row.Amount, entry.Receipt is not null));
    }

    [Theory, EachWallet]
    public async Task Another_organization_cannot_connect_the_same_wallet_even_under_other_keys(string profile)
    {
        await BeginAsync(profile);
        var others = Ours with { Office = await WalletOffice.FoundSmallAsync(Office.Gate) };
        var again = await Sim.ConnectAgainAsync();
        // Coinos lists only paid invoices, and Primal lists no descriptions.
        if (profile == "coinos")
            await Sim.SettleAsync(await Ours.InvoiceAsync((await Office.LoanAsync()).Key, 5000));
        if (profile != "primal")
            await RefusedAsync("Another organization", () => others.ConnectAsync(again.Connection));
        await Sim.OthersAsync(20);
        await RefusedAsync("before", () => others.ConnectAsync($"{Sim.Connection}&lud16=other"));
    }

    [Theory, EachWallet]
    public async Task An_unfit_wallet_is_refused_and_the_secret_is_in_no_refusal_view_log_or_file(string profile)
    {
        await BeginAsync(profile);
        var (link, shown) = (Sim.Connection, new List<object>());
        foreach (var (words, mode, connection, limit) in ((string, object?, string, string)[])
            [
                ("whole connection", null, link[..^1], "1"),
                ("whole connection", null, link[6..], "1"),
                ("public relay", null, link.Replace("=ws", "=http", StringComparison.Ordinal), "1"),
                ("whole satoshis", null, link, link),
                ("whole satoshis", null, link, "-1"),
                ("does not allow payments", WalletBench.Json(ReceivesOnly), link, "1"),
                ("NIP-44", new { encryption = "nip44_v9" }, link, "1"),
                ("network", new { invoice = new { network = "tb" } }, link, "1"),
                ("RESTRICTED", new { errors = new { list_transactions = "RESTRICTED" } }, link, "1"),
                ("RESTRICTED", new { errors = new { lookup_invoice = "RESTRICTED" } }, link, "1"),
                ("does not answer", new { relay = "huge" }, link, "1"),
            ])
        {
            await Sim.ModeAsync(mode);
            shown.Add(await RefusedAsync(words, () => Ours.ConnectAsync(connection, limit)));
        }
        await Office.PollAsync();
        await Sim.ModeAsync();
        shown.Add(await Office.DoAsync(new ConnectRail(LightningOffice.Provider, null, [new("connection", link)])));
        shown.Add(await Office.AskAsync(new ReadAuditLog()));
        var files = Directory.GetFiles(Ours.Portal.Node.Settings.DataFolder, "*.db*", SearchOption.AllDirectories);
        Assert.NotEmpty(files);
        string[] texts =
        [
            JsonSerializer.Serialize(shown), $"{Ours.Portal.Log}",
            .. files.Select(file => File.ReadAllText(file, Encoding.Latin1)),
        ];
        Assert.All(texts, text => Assert.DoesNotContain(link[^64..^48], text, StringComparison.OrdinalIgnoreCase));
        Assert.Contains(link.Split('/', '?')[2], texts[0], StringComparison.Ordinal);
        Assert.DoesNotContain("Halima", texts[0] + texts[1], StringComparison.Ordinal);
    }

    private Task<RailView> RailAsync() => Office.RailAsync(LightningOffice.Provider);

    private const int Day = 24 * 60;
    private const string ReceivesOnly = "{'methods':['get_info','make_invoice','lookup_invoice','list_transactions']}";
}
