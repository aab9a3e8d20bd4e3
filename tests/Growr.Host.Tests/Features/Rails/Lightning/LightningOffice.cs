using Growr.Actors.Accounting;
using Growr.Actors.Common;
using Growr.Features.Accounts;
using Growr.Features.Core;
using Growr.Features.Payments;
using Growr.Features.Rails;
using Growr.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Rails.Lightning;

/// <summary>An organization with a project in SAT and a connected Lightning wallet.</summary>
internal sealed record LightningOffice(PortalNode Portal, WalletOffice Office, SimWallet Sim)
{
    public const string Provider = "LIGHTNING";

    public string? Profile { get; init; }

    /// <summary>False if the wallet has no preimages, so that admins review each payment.</summary>
    public bool ShowsProof => EachWalletAttribute.ShowsProof(Profile);

    /// <summary>Whether the node can see that a payment is on its way.</summary>
    public bool ShowsPending => EachWalletAttribute.ShowsPending(Profile);

    /// <summary>Whether a look-up calls a payment failed, at least until its invoice expires.</summary>
    public bool ShowsFailure => ShowsPending && ShowsProof;

    public static async Task<LightningOffice> FoundAsync(
        PortalNode portal, WalletPeer peer, string? profile = null, WalletOffice? office = null)
    {
        await portal.Api.Gate.PauseWalletsAsync();
        office ??= await WalletOffice.FoundSmallAsync(portal.Api.Gate);
        LightningOffice made = new(portal, office, await peer.WalletAsync()) { Profile = profile };
        if (profile is not null) await made.Sim.ModeAsync(new { profile });
        await made.ConnectAsync(made.Sim.Connection);
        await made.Office.PollAsync();
        return made;
    }

    /// <summary>The pages as a new admin sees them.</summary>
    public static async Task<PageClient> PagesAsync(PortalNode portal, Lender lender)
    {
        var admin = await lender.AdminAsync(lender.Operator);
        var session =
            (await lender.Gate.Get<Logins>().BeginAsync(admin.User, Proof.Registration, Attempt.New())).Shown();
        return PageClient.Of(new(portal.Api.Endpoint, session.AccessToken, session.RefreshToken));
    }

    public Task<RailView> ConnectAsync(string connection, string upTo = "100000") => Office.ConnectAsync(
        Provider, new() { ["connection"] = connection, ["payoutsUpTo"] = upTo, ["payoutsPerDay"] = "150000" });

    public async Task<string> InvoiceAsync(LoanKey loan, long sat) =>
        (await Office.PayToAsync(Provider, loan, sat)).Invoice!;

    /// <summary>A new loan's payout, by default to the payee's address, that waits for the second admin.</summary>
    public async Task<PaymentKey> OrderAsync(long sat = 60_000, string? target = null)
    {
        var loan = await Office.SignedAsync(sat, new(PaymentRail.Lightning, target ?? Sim.PayeeAddress));
        return (await Office.DoAsync(new AddDisbursement(loan.Key))).Key;
    }

    public async Task<SentMoney> SendAsync(PaymentKey key)
    {
        await Office.DoAsync(new SendPayout(key), Office.Lender.SecondAdmin);
        return await PayoutAsync(key);
    }

    /// <summary>Both admins say that a transfer has paid it, or without one that no money has moved.</summary>
    public async Task<SentMoney> DecideAsync(PaymentKey key, string? proof = null)
    {
        await Office.DoAsync(new SettlePayout(key, proof));
        return await Office.DoAsync(new SettlePayout(key, proof), Office.Lender.SecondAdmin);
    }

    /// <summary>Admins confirm a paid payout if its wallet shows no proof.</summary>
    public async Task<SentMoney> ReviewAsync(SentMoney sent)
    {
        if (ShowsProof)
            return sent;
        sent = await PayoutAsync(sent.Key);
        if (sent.Doubt is null)
            sent = await PayoutAsync(sent.Key, minutes: 61);
        await DecideAsync(sent.Key, sent.Proof ?? Assert.Single(await Office.UnknownAsync()));
        return await PayoutAsync(sent.Key);
    }

    /// <summary>What a loan has got once an admin has assigned a payment for which its wallet shows no proof.</summary>
    public async Task<long> ReviewAsync(LoanKey loan, long sat, int minutes = 0)
    {
        await PassAsync(minutes);
        if (!ShowsProof)
            await Office.DoAsync(new AssignArrival(
                Assert.Single(await Office.PaymentsAsync(), one => one.Amount.MinorUnits == sat).Key, loan));
        return (await Office.RepaidAsync(loan)).MinorUnits;
    }

    public async Task<long> FeesAsync() => (await Office.Lender.JournalAsync()).SelectMany(posting => posting.Lines)
        .Where(line => line.Account == LedgerAccount.NetworkFees).Sum(line => line.Amount.MinorUnits);

    /// <summary>A payout after some minutes, when the node has done what is due.</summary>
    public async Task<SentMoney> PayoutAsync(PaymentKey key, int minutes = 0)
    {
        await PassAsync(minutes);
        return (await Office.AskAsync(new FindPayout(key)))!;
    }

    public async Task<long> RepaidAsync(LoanKey loan, int minutes = 0)
    {
        await PassAsync(minutes);
        return (await Office.RepaidAsync(loan)).MinorUnits;
    }

    public async Task PassAsync(int minutes)
    {
        Portal.Clock.Advance(TimeSpan.FromMinutes(minutes));
        await Office.PollAsync();
        await Office.Gate.Get<PayoutJob>().RunNowAsync(Office.Tenant).WaitAsync(TimeSpan.FromSeconds(90));
    }
}
