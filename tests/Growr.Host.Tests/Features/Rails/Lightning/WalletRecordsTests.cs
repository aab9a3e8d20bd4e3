using System.IO.Compression;
using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Features.Accounts.Approving;
using Growr.Features.Core.Store;
using Growr.Features.Erasures;
using Growr.Features.Funding;
using Growr.Features.Nostr;
using Growr.Features.Payments;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Features.Rates;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Nostr;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Node.Running;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>What a wallet leaves in the accounts, the export and the tables.</summary>
[Requires(Need.Node)]
public sealed class WalletRecordsTests(NostrHouse house) : IClassFixture<NostrHouse>
{
    [Theory, InlineData(10_000_000), InlineData(9_900_000)]
    public async Task The_organization_bears_a_fee_for_receiving_whether_or_not_the_amount_includes_it(long amount)
    {
        var ours = await LightningOffice.FoundAsync(house.Portal, house.Wallets);
        var (loan, _) = await ours.Office.LoanAsync();
        await ours.Sim.SettleAsync(await ours.InvoiceAsync(loan, 10_000), new { amount, fees_paid = 100_000 });
        await ours.PassAsync(0);

        Assert.Equal(10_000, await ours.RepaidAsync(loan, minutes: 11));
        Assert.Equal(9_900, (await ours.Office.Lender.JournalAsync()).SelectMany(posting => posting.Lines)
            .Where(line => line.Account == LedgerAccount.Of(PaymentRail.Lightning)).Sum(one => one.Amount.MinorUnits));
        Assert.Empty((await ours.Office.AskAsync(new ListUnknownSpends())).Edges);
    }

    [Fact]
    public async Task Wallets_payouts_rates_and_posts_are_exported_without_secrets_erased_and_deleted()
    {
        var ours = await LightningOffice.FoundAsync(
            house.Portal, house.Wallets, office: await WalletOffice.FoundAsync(house.Gate));
        var (office, lender, target) = (ours.Office, ours.Office.Lender, ours.Sim.PayeeAddress);
        var (loan, borrower) = await office.SignedAsync(60_000, new(PaymentRail.Lightning, target));
        var sent = await ours.SendAsync((await office.DoAsync(new AddDisbursement(loan))).Key);
        await ours.Sim.SettleAsync(await ours.InvoiceAsync(loan, 60_000));
        var unknown = (await ours.Sim.OthersAsync(1, "outgoing"))[0];
        await ours.PassAsync(0);
        await office.DoAsync(new SetExchangeRate("BTC", Currency.Parse("KES"), "9000000"));
        await office.DoAsync(new SetExchangeRate("BTC", Currency.Parse("KES"), "9000000"), lender.SecondAdmin);
        await office.DoAsync(new SetExchangeRate("BTC", Currency.Parse("KES"), "9100000"));
        await office.DoAsync(new CreatePost(office.Project, "First water"));
        var before = await ExportAsync(office);
        Assert.All([target, sent.Proof!, unknown, "First water"], text => Assert.Contains(text, before));
        Assert.All(["\"payoutsPerDay\":\"150000", "\"value\":\"9000000", "\"value\":\"9100000"],
            text => Assert.Contains(text, before));
        Assert.DoesNotContain(ours.Sim.Connection.Split("secret=")[1][..64], before + house.Portal.Log);

        await office.DoAsync(new EraseUser(borrower.Id));
        Assert.Null((await ours.PayoutAsync(sent.Key)).Target);
        Assert.DoesNotContain(target, await ExportAsync(office));
        var payout = await office.Gate.Get<SpendingStore>().FindAsync(office.Tenant, sent.Key);
        Assert.Null(await office.Gate.Get<Payees>().OpenAsync(office.Tenant, payout!.View.Drafts[0].Box!));

        foreach (var project in (ProjectKey[])[lender.Project, office.Project])
            await office.PostAsync(new RevertFunding(
                project, (await house.Portal.Node.Funding.Find(office.Tenant, project))!.Rows[0].Row.Key, "Ends",
                    EnteredWrongly: false));
        var suspended = await office.DoAsync(new SuspendOrganization(office.Tenant, "Ends"), lender.Operator);
        Assert.DoesNotContain(0, await RowsAsync(office.Tenant.Value));
        var wallets = office.Gate.Get<Wallets>();
        var wallet = (await wallets.CurrentAsync(office.Tenant, wallets.Named(LightningOffice.Provider)!))!;
        var adapter = wallets.Open(wallet);
        await office.DoAsync(new DeleteOrganization(office.Tenant, suspended.Name), lender.Operator);
        await Wait.UntilAsync(async () => (await RowsAsync(office.Tenant.Value)).Sum() == 0);
        await office.Gate.Get<WalletWatcher>().FindAsync();
        Assert.NotSame(adapter, wallets.Open(wallet));
        await Assert.ThrowsAsync<RefusedError>(() => adapter.PlaceAsync(
            new(Branch.Loans, 0) { Units = "1000", Lifetime = TimeSpan.FromMinutes(15) }, default));
    }

    private Task<int[]> RowsAsync(string tenant) => house.Gate.Get<AccountsStore>().DoAsync<int[]>(async db =>
    {
        return
        [
            await CountAsync<WalletRow>(), await CountAsync<ProposalRow>(), await CountAsync<PlaceRow>(),
            await CountAsync<PlaceCodeRow>(), await CountAsync<SightingRow>(), await CountAsync<PayoutRow>(),
            await CountAsync<SpendRow>(), await CountAsync<RateRow>(), await CountAsync<EventRow>(),
        ];

        Task<int> CountAsync<T>() where T : class =>
            db.Set<T>().CountAsync(row => EF.Property<string>(row, "TenantId") == tenant);
    });

    internal static async Task<string> ExportAsync(WalletOffice office)
    {
        using var export = await office.Gate.Get<OrganizationExporter>().BeginAsync(office.Tenant);
        using var bytes = new MemoryStream();
        await export.WriteAsync(bytes, default);
        Assert.Empty(export.Damaged);
        await using var zip = new ZipArchive(new MemoryStream(bytes.ToArray()));
        var texts = new List<string>();
        foreach (var entry in zip.Entries)
        {
            using var file = new StreamReader(await entry.OpenAsync());
            texts.Add(await file.ReadToEndAsync());
        }
        return string.Concat(texts);
    }
}
