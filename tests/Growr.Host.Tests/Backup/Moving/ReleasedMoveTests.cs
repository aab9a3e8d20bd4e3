using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Growr.Actors.Common;
using Growr.Actors.Feeds;
using Growr.Actors.Payments;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Core.Store;
using Growr.Features.Imports;
using Growr.Features.Investing;
using Growr.Features.Payments;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Providers.Lightning;
using Growr.Features.Rails.Watching;
using Growr.Features.Sheets;
using Growr.Host.Tests.Features.Rails;
using Growr.Host.Tests.Node.Running;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Upgrades;
using Growr.Host.Tests.Web.Api;
using Growr.Hypercore.Crypto;
using Growr.Node.Custody;
using Growr.Node.Jobs;
using Growr.Node.Running;
using Growr.Web.Http;
using Microsoft.EntityFrameworkCore;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>The organizations that releases have recorded share their node's keys, and move without them.</summary>
[Slow]
public sealed class ReleasedMoveTests(PostgresServer server)
{
    private static readonly RecordedOffice Office = new("format-4");

    private static readonly string[] ChangedByMove =
    [
        // The keys of the books, the organization's version and the cursors of messages are new.
        "books", "myOrganizations", "messages",
        // Sessions, webhooks, old PINs, and an investor's own profile and authenticator stay behind.
        "sessions", "webhooks", "secretsToReset", "me", "newAccountObstacle",
        // Any restore pauses providers and wallets, holds payouts and drops proposed rates.
        "rails", "paymentWays", "payoutRails", "walletWays", "restoreChecklist", "restoreHolds",
        "exchangeRates", "ratesToConfirm",
    ];

    [Theory]
    [InlineData("format-1/story", "2026-12-23T06:00:00Z")]
    [InlineData("format-2/bad-ends", "2026-12-27T14:03:00Z")]
    [InlineData("format-3/office", "2026-03-05T08:15:00Z")]
    [InlineData("format-4/office", "2026-03-05T08:15:00Z")]
    public async Task It_moves_twice_with_equal_reports_texts_and_tree_hashes(string data, string time)
    {
        var now = DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
        using TestFolder first = ReleasedDataTests.Unpacked(data), second = new(), third = new();
        if (data.Split('/') is [var format, "office"])
            new RecordedOffice(format).Redirect(first);
        EveryQuery? queries = null;
        TenantId tenant = default;
        var answers = new List<Dictionary<string, string>>();
        await RunAsync(first, now, AskAsync);
        foreach (var (from, to) in new[] { (first, second), (second, third) })
        {
            var copy = TestMove.Copy(new(from.Path), tenant, new TestClock(now));
            HasNoKeyOf(from, copy);
            copy.ArriveAt(new(to.Path));
            await RunAsync(to, now, AskAsync);
        }

        var differences = (
            from answer in answers.Skip(1).SelectMany(moved => moved).Distinct()
            let before = answers[0][answer.Key]
            where answer.Value != before && !ChangedByMove.Contains(answer.Key.Split('{')[0])
            select $"{answer.Key} changes\n  from {before}\n  to   {answer.Value}").ToList();
        Assert.True(differences is [], string.Join('\n', differences));

        async Task AskAsync(Lender lender)
        {
            var gate = lender.Gate;
            tenant = lender.Tenant;
            Assert.Equal(queries is not null, gate.Node.FindOrganization(tenant)!.HasOwnKeys);
            queries ??= await EveryQuery.OfAsync(gate);
            answers.Add(await queries.AnswersAsync(gate));
            await gate.Node.IdleAsync();
            foreach (var book in gate.Node.BooksOf(tenant).Handles.Where(book => book.Kind.IsPublic))
                answers[^1][$"the book {book.Kind.Name}"] = book.Core.Head.TreeHash.ToHex();
            var audit = await gate.Get<AuditLog>().ReadAsync(tenant, after: 0, int.MaxValue);
            Assert.Equal([true], audit.Select(entry => entry.IsIntact).Distinct());
        }
    }

    [Fact]
    public async Task An_upgrade_changes_no_keys_and_only_secrets_typed_since_then_move()
    {
        const string Early = "+254711000001", Late = "+254711000002", Dialled = "+254711000003";
        using TestFolder first = Office.Unpack(), second = new();
        Office.Redirect(first);
        await RunAsync(first, Office.At, async lender =>
        {
            var node = lender.Gate.Node;
            Assert.False(node.FindOrganization(lender.Tenant)!.HasOwnKeys);
            Assert.Equal(new LostSecrets(Pins: 8, Passwords: 3, RecoveryCodes: 3), await LostAsync(lender));

            Assert.True(await HasOwnKeysAsync(number: 2));
            await SignInAsync(lender, Late);
            await ProvePasswordAsync(lender, "amina");
            var dialIns = node.Get<DialIns>();
            var dialler = new ActorId((await dialIns.FindAsync(Dialled))[0].Id);
            var dialogue = (await dialIns.MatchAsync([dialler], Lender.Pin)).OrThrow()[0];
            (await dialIns.MatchedAsync(dialler, dialogue.Stamp)).OrThrow();
            Assert.Equal(new LostSecrets(Pins: 6, Passwords: 2, RecoveryCodes: 3), await LostAsync(lender));
            TestMove.Run(new(first.Path), lender.Tenant, new(second.Path), node.Settings.Clock);

            async Task<bool> HasOwnKeysAsync(int number) => node.FindOrganization(
                (await Lender.FoundAsync(lender.Gate, number: number, hasProject: false)).Tenant)!.HasOwnKeys;
        });
        await RunAsync(second, Office.At, async lender =>
        {
            Assert.Equal(new LostSecrets(0, 0, 0), await LostAsync(lender));
            await SignInAsync(lender, Late);
            await SignInAsync(lender, Dialled);
            await ProvePasswordAsync(lender, "amina");
            await Assert.ThrowsAsync<RefusedError>(() => ProvePasswordAsync(lender, "baraka"));
            await Assert.ThrowsAsync<RefusedError>(() => SignInAsync(lender, Early));
            var reset = await lender.DoAsync(new ResetPIN(Early));
            await lender.DoAsync(new SetPIN(Early, reset.Otp!, Lender.Pin), Caller.Public);
            await SignInAsync(lender, Early);
        });

        static Task SignInAsync(Lender lender, string phone) =>
            lender.DoAsync(new LoginByPhone(phone, Lender.Pin), Caller.Public);

        static Task<LostSecrets> LostAsync(Lender lender) => lender.Gate.Get<SharedSecrets>().CountAsync(lender.Tenant);

        static async Task ProvePasswordAsync(Lender lender, string name)
        {
            var admin = await lender.Gate.Get<UserAccounts>().FindAsync(Contact.Stored($"{name}@ahero.example"));
            (await lender.Gate.Get<Logins>().ProveAsync(admin!.Id, ApiClient.Password)).OrThrow();
        }
    }

    [Fact, Requires(Need.PostgreSql)]
    public async Task After_a_stay_on_PostgreSQL_it_knows_its_sheets_its_wallet_and_what_waits()
    {
        using TestFolder first = Office.Unpack(), second = new(), third = new();
        Office.Redirect(first);
        IntentId intent = default;
        var account = "";
        await RunAsync(first, Office.At, async lender =>
        {
            var imani = await lender.Gate.Get<UserAccounts>().FindAsync(Contact.Stored("imani@ahero.example"));
            var investor = new Caller(Role.Investor, imani!.Id, imani.Tenant, "test");
            intent = Assert.Single((await lender.AskAsync(new FindByInvestor(), investor)).Edges).Node.Id;
            await lender.DoAsync(await lender.NewAccountAsync(investor, intent, "9876543210") with
            {
                Password = ApiClient.Password,
            }, investor);
            var wallet = await WalletAsync(lender);
            account = (await wallet.Kind.CheckAsync(wallet.Settings, TestContext.Current.CancellationToken)).Account;
        });
        var tenant = new TenantId(Office.Fact("organization"));
        var database = await server.NewDatabaseAsync();
        TestMove.Run(new(first.Path), tenant, new(second.Path, database), new TestClock(Office.At));
        TestMove.Run(new(second.Path, database), tenant, new(third.Path), new TestClock(Office.At));
        await RunAsync(third, Office.At, async lender =>
        {
            var store = lender.Gate.Get<AccountsStore>();
            var sheet = await store.DoAsync(db => db.Set<SheetRow>().FirstAsync());
            var day = DateOnly.FromDayNumber(sheet.Day);
            Assert.Equal(sheet.Id, (await lender.DoAsync(new OpenSheet(sheet.GroupId, day))).Id);
            Assert.Equal(day, Assert.Single(await lender.AskAsync(new ListImportProposals())).On);
            Assert.Equal(WalletConnections.HashOf(lender.Gate.Get<AccountKeys>(), "LIGHTNING", account),
                (await WalletAsync(lender)).Account);
            var shown = await lender.DoAsync(new ConfirmInvestorAccount(intent, "9876543210"));
            Assert.Equal(lender.Admin.User, shown.NewAccount!.CheckedBy);
        });

        static async Task<Wallet> WalletAsync(Lender lender)
        {
            var wallets = lender.Gate.Get<Wallets>();
            return Assert.Single(await wallets.OfAsync(lender.Tenant, wallets.Named("LIGHTNING")!));
        }
    }

    [Fact, Requires(Need.Node)]
    public async Task A_payout_that_the_old_host_sends_after_the_copy_leaves_once()
    {
        using TestFolder first = Office.Unpack(), second = new(), third = new();
        await using var sim = await MomoSim.StartAsync();
        Office.Redirect(first, provider: sim.Url);
        var tenant = new TenantId(Office.Fact("organization"));
        var payout = new PaymentKey(Office.Fact("payout"));
        // The recording has no books, and this start writes them.
        await sim.ModeAsync(new { down = true });
        await RunAsync(first, Office.At, _ => Task.CompletedTask);
        await sim.ModeAsync(new { down = false });
        TestMove.Run(new(first.Path), tenant, new(second.Path), new TestClock(Office.At));
        TestMove.Run(new(second.Path), tenant, new(third.Path), new TestClock(Office.At));
        await RunAsync(first, Office.At, IsPaidAsync, publicUrl: NodeSettings.PublicUrlDefault);
        await RunAsync(third, Office.At.AddMinutes(30), async lender =>
        {
            await lender.ConnectAsync(Daraja.Kind, sim.Url, MomoSim.MpesaSettings);
            await IsPaidAsync(lender);
        }, publicUrl: NodeSettings.PublicUrlDefault);
        Assert.Single((await sim.StateAsync()).GetProperty("payouts").EnumerateArray());

        async Task IsPaidAsync(Lender lender)
        {
            await lender.Gate.Node.AdvanceAsync(TimeSpan.FromMinutes(20));
            do await lender.Gate.Node.IdleAsync();
            while (await sim.FinishCallbacksAsync());
            Assert.Equal(PaymentStatus.Confirmed, (await lender.AskAsync(new GetPayment(payout)))!.Status);
        }
    }

    private static async Task RunAsync(
        TestFolder folder, DateTimeOffset now, Func<Lender, Task> work, string publicUrl = "https://ahero.example")
    {
        var settings = KilledTests.SettingsIn(folder) with { Clock = new TestClock(now), PublicUrl = publicUrl };
        await using var node = await OwnNode.StartAsync(settings.With(new LightningSettings("regtest")));
        await using var api = await ApiServer.StartAsync(node, settings.Http!);
        await node.IdleAsync();
        await work(new(api.Gate, node.Organizations.Single().Id));
    }

    private static void HasNoKeyOf(TestFolder host, TestCopy copy)
    {
        using var hostSecret = KeyStore.Open(host.Path, mayCreate: false);
        using var copySecret = copy.Keys.OpenSecret();
        var travelling = new KeyRing(copySecret, copy.Keys).SeedsOf(copy.Tenant).ToList();
        var files = copy.Parts().Select(part => part.Content).Concat(copy.Keys.Files.Values);
        var text = string.Concat(files.Select(file => Encoding.Latin1.GetString(file))).Replace(@"\u002B", "+");
        Assert.DoesNotContain(SecretHasher.SharedPrefix, text);
        foreach (var use in (string[])["seal", "lookup", "secret", "ids", "persons"])
        {
            var shared = hostSecret.Writer($"accounts/{use}");
            Assert.DoesNotContain(
                travelling.Append($"accounts/{use}"), name => copySecret.Writer(name).CoreKey == shared.CoreKey);
            var seed = new byte[KeyPair.SeedBytes];
            shared.KeyPair.CopySeed(seed);
            string[] forms = [Convert.ToHexStringLower(seed), Convert.ToBase64String(seed),
                Base64Url.EncodeToString(seed), Encoding.Latin1.GetString(seed)];
            Assert.All(forms, form => Assert.DoesNotContain(form, text, StringComparison.Ordinal));
        }
    }
}
