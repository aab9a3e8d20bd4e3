using System.Text.Json;
using Growr.Actors.Common;
using Growr.Actors.Projects;
using Growr.Features.Core;
using Growr.Features.Nostr;
using Growr.Features.Projects;
using Growr.Features.Rails;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Rails.Lightning;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Nostr;

/// <summary>A public project in SAT, in an organization of its own.</summary>
internal sealed class NostrProject(NostrHouse house, Lender founded, ProjectKey key)
{
    public Lender Lender => founded.Gate == house.Gate ? founded : new(house.Gate, Tenant);
    public TenantId Tenant => founded.Tenant;
    public ProjectKey Key => key;
    public string Author => house.Gate.Get<ProjectIdentities>().KeyOf(Tenant, key).Public;
    public SimWallet Wallet { get; private set; } = null!;

    /// <summary>The first answer of its Lightning address.</summary>
    public JsonElement Offer { get; private set; }

    public string Name => Offer.Text("callback")!.Split('/')[^1];

    public static Money Sat(long count) => new(count, Currency.Parse("SAT"));

    public static async Task<NostrProject> ActivateAsync(
        NostrHouse house, Func<ProjectOffer, ProjectOffer>? changed = null)
    {
        await house.Relay.BehaveAsync("honest");
        var lender = await Lender.FoundAsync(house.Gate, number: ++house.Founded);
        var offer = (await lender.AskAsync(new GetProject(lender.Project)))!.Offer with
        {
            Name = "Café & bees",
            Description = "Hives for forty farms.",
            IsPublic = true,
            Amount = Sat(9_000_000),
            LoanMinAmount = Sat(1_000),
            LoanMaxAmount = Sat(50_000),
        };
        offer = changed?.Invoke(offer) ?? offer;
        var key = (await lender.DoAsync(new CreateProject(offer))).Key;
        await lender.DoAsync(new AddProjectFunding(key, OwnSource.For(offer)));
        await lender.DoAsync(new ActivateProject(key));
        var project = new NostrProject(house, lender, key);
        await project.RestAsync();
        return project;
    }

    public static async Task<NostrProject> TakingGiftsAsync(
        NostrHouse house, Func<ProjectOffer, ProjectOffer>? changed = null, string? profile = null)
    {
        var project = await ActivateAsync(house, changed);
        project.Wallet = await house.Wallets.WalletAsync();
        await project.Wallet.ModeAsync(new { profile });
        await project.ConnectAsync();
        var offer = (await project.Lender.AskAsync(new GetProject(project.Key)))!.Offer;
        await project.Lender.DoAsync(new AddProjectFunding(project.Key, OwnSource.For(offer) with
        {
            Id = "gifts",
            Type = FundingType.Crowdfund,
            NetworkName = FundingNetwork.Lightning,
            TokenName = "BTC",
        }));
        await project.RestAsync();
        if ((await project.PublishedAsync()).Text("lud16") is { } address)
            project.Offer = await project.GetAsync($".well-known/lnurlp/{address.Split('@')[0]}");
        return project;
    }

    public async Task<Caller[]> AdminsAsync() =>
        [await Lender.AdminAsync(Lender.Operator), await Lender.AdminAsync(Lender.Operator)];

    public async Task ConnectAsync()
    {
        var admins = await AdminsAsync();
        var proposed = await Lender.DoAsync(
            new ConnectRail("LIGHTNING", Url: null, Settings: [new("connection", Wallet.Connection)]), admins[0]);
        await Lender.DoAsync(new ConfirmRail("LIGHTNING", proposed.Wallet!.Proposal!.Id), admins[1]);
    }

    /// <summary>Turns the clock, and waits until nothing is due.</summary>
    public async Task RestAsync(int minutes = 0)
    {
        house.Portal.Clock.Advance(TimeSpan.FromMinutes(minutes));
        await house.Gate.Get<ProfileJob>().RunNowAsync(Tenant);
        await PollAsync();
        await house.Gate.Get<Courier>().RunNowAsync(new(Tenant, IsForGivers: false));
        await house.Gate.Get<Courier>().RunNowAsync(new(Tenant, IsForGivers: true));
    }

    public Task PollAsync() => house.Gate.Get<WalletWatcher>().PollAsync(Tenant);

    /// <summary>The profile as nostr-tools reads it.</summary>
    public async Task<JsonElement> PublishedAsync() =>
        JsonElement.Parse(Assert.Single(await house.Relay.ReadAsync(0, Author)).Text("content")!);

    public async Task<string[]> PostsAsync() =>
        [.. (await house.Relay.ReadAsync(1, Author)).Select(post => post.Text("content")!)];

    public async Task<NostrPost> PostAsync(string text)
    {
        var post = await Lender.DoAsync(new CreatePost(key, text));
        await RestAsync();
        return post;
    }

    public async Task<List<T>> ListAsync<T>(ListQuery<Page<T>> list, Caller? by = null) where T : class =>
        [.. (await Lender.AskAsync(list, by)).Edges.Select(edge => edge.Node)];

    public async Task<Money> GiftSumAsync() => (await Lender.AskAsync(new GetNostrProfile(key)))!.GiftSum;

    public async Task<JsonElement> GetAsync(string path) =>
        JsonElement.Parse(await house.Http.GetStringAsync(new Uri(house.Portal.Pages, path)));

    public Task<JsonElement> CallBackAsync(string millisat, string zap = "") => GetAsync(
        $"{new Uri(Offer.Text("callback")!).AbsolutePath}?amount={millisat}&nostr={Uri.EscapeDataString(zap)}");

    public async Task<string> InvoiceAsync(long sat, string zap = "") =>
        await CallBackAsync($"{sat}000", zap) is var answer && answer.Text("pr") is { } invoice
            ? invoice
            : throw new InvalidOperationException($"{answer}");

    /// <summary>Made by nostr-tools, for the relay of strangers.</summary>
    public async Task<string> ZapRequestAsync(string secret, long sat)
    {
        Uri[] relays = [house.Elsewhere.Url];
        var wish = new { secret, pubkey = Author, amount = sat * 1000, comment = "Go <3 ñ+🌽", relays };
        return $"{await house.Relay.CallAsync("zapRequest", wish)}";
    }

    public Task<JsonElement[]> ReceiptsAsync() => house.Elsewhere.ReadAsync(9735, Offer.Text("nostrPubkey")!);

    public Task<PageClient> OfficeAsync() => LightningOffice.PagesAsync(house.Portal, Lender);
}
