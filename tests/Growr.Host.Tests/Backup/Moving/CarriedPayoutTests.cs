using Growr.Actors.Common;
using Growr.Actors.Lending;
using Growr.Actors.Rails;
using Growr.Features.Core.Work;
using Growr.Features.Operating;
using Growr.Features.Rails;
using Growr.Features.Rails.Providers;
using Growr.Features.Rails.Spending;
using Growr.Features.Rails.Watching;
using Growr.Host.Tests.Features.Payments;
using Growr.Host.Tests.Features.Rails.Spending;
using Growr.Host.Tests.Features.Rails.Watching;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Moving;

/// <summary>Providers and wallets recognize at the next host what the old one has begun.</summary>
[Slow]
public sealed class CarriedPayoutTests : IDisposable
{
    private readonly TestFolder _first = new(), _second = new();

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
    }

    [Theory, Requires(Need.Node), InlineData("MTN_MOMO", true), InlineData("MPESA", false)]
    public async Task Orders_that_the_old_host_gave_after_the_copy_are_not_paid_again(string provider, bool isOlder)
    {
        await using var house = await PhoneHouse.StartAsync(new()
        {
            Provider = MoneyProviders.Named(provider),
            Changed = usual =>
                (isOlder ? usual.With(new OlderOrganizations()) : usual) with { DataFolder = _first.Path },
        });
        var loan = await house.Lender.SignedAsync();
        await house.Sim.ModeAsync(new { payout = "fail" });
        await house.PayOutAsync(loan, seconds: 10);
        TestMove.Run(new(_first.Path), house.Lender.Tenant, new(_second.Path), house.Portal.Clock);
        await house.PayOutAsync(loan, seconds: 10);
        await house.Sim.ModeAsync(new { payout = "ok" });
        var receipt = (await house.PayOutAsync(loan, seconds: 10)).Proof;

        await house.MoveAsync(_second.Path);
        await house.ConnectAsync();
        await house.Lender.DoAsync(new FinishRestoreTask(RestoreTask.Host));
        // Two admins wrongly say that nothing was paid.
        await house.Lender.BothAsync(new ResumePayouts(provider, "Date,Amount,Reference,Balance\n", IsComplete: true));
        Assert.Equal(PayoutStatus.Failed, (await house.PayOutAsync(loan, seconds: 10)).Status);
        Assert.Equal(receipt, (await house.PayOutAsync(loan, seconds: 10)).Proof);
        Assert.Equal(LoanStatus.Disbursed, (await house.Lender.LoanAsync(loan)).Status);
        Assert.Single(await house.SimsAsync("payouts"));
    }

    [Fact]
    public async Task A_wallet_cannot_come_again_as_a_new_one_and_its_payouts_keep_their_targets()
    {
        var folder = _first;
        await using var house = new WalletHouse
        {
            Rails = PayingRail.Both,
            Changed = usual => usual.With(new OlderOrganizations()) with { DataFolder = folder.Path },
        };
        var paying = await new PayingOffice(await house.OfficeAsync(), PayoutManner.Signature).ConnectAsync();
        var office = paying.Office;
        var rail = paying.Rail;
        var settings = (await office.Gate.Get<Wallets>().CurrentAsync(office.Tenant, rail))!.Settings.ToDictionary();
        var sent = await paying.SendAsync();
        await paying.SeeAsync();
        var copy = TestMove.Copy(new(_first.Path), office.Tenant, house.Portal.Clock, office.Gate.Node.Features);
        await house.DisposeAsync();

        using (folder = new TestFolder())
        {
            var neighbour = await house.OfficeAsync();
            await neighbour.ConnectAsync(rail.Name, settings);
            await house.DisposeAsync();
            var clash = Assert.Throws<UserError>(() => copy.ArriveAt(new(folder.Path)));
            Assert.Contains("one of its wallets", clash.Message);
        }

        folder = _second;
        copy.ArriveAt(new(folder.Path));
        office = office with { Lender = new((await house.StartAsync()).Api.Gate, office.Tenant) };
        var again = await Assert.ThrowsAsync<RefusedError>(() => office.ConnectAsync(rail.Name, settings, false));
        Assert.Equal(Codes.Duplicate, again.Refusal.Code);
        var store = office.Gate.Get<SpendingStore>();
        var payout = (await store.FindAsync(office.Tenant, sent.Key))!;
        Assert.Equal(store.HashOf(office.Tenant, PayingOffice.Target), payout.Row.Target);
        Assert.NotNull(await office.Gate.Get<Payees>().OpenAsync(office.Tenant, payout.View.Drafts[0].Box!));
    }
}
