using Growr.Actors.Common;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;

namespace Growr.Host.Tests.Features.Network.Remote;

[Slow]
public sealed class KeyBackupTests
{
    [Fact]
    public async Task A_new_fund_signs_when_a_good_backup_has_its_keys_or_when_its_admins_do_without()
    {
        using var folder = new TestFolder();
        var disk = Path.Combine(folder.Path, "disk");
        var backups = new BackupSettings(new FolderPlace(disk));
        await using var nodes = new TwoNodes { FundSettings = usual => usual.With(backups) };
        var fund = await nodes.FundAsync();
        var second = await fund.ColleagueAsync();
        var deal = await nodes.Office.OfferAsync(fund.Admin, nodes.VisitAsync);
        await deal.GoAsync(Move.Request, Move.Accept);
        var (pages, place) = (PageClient.Of(await fund.Admin.ClientAsync()), $"invest/remote/{deal.Id}");
        var waiting = deal.Signing();
        (await pages.GetAsync(place)).Says("This node makes no automatic backups.");

        // The disk is not mounted, so each backup fails.
        var job = nodes.Fund.Node.Get<BackupJob>();
        await job.EncryptToAsync(RecoveryKey.New().Recipient);
        await job.RunNowAsync(default);
        Assert.Equal(Codes.IllegalState, await fund.Admin.RefusalAsync("signRemoteContract", waiting));
        await pages.DoAsync(place, "sign", "read=yes", "withoutBackup=yes", $"password={ApiClient.Password}");
        (await PageClient.Of(await second.ClientAsync()).GetAsync(place)).Says("Sign without waiting for a backup");
        Assert.Equal(Codes.IllegalState, await second.RefusalAsync("signRemoteContract", waiting));

        nodes.Clock.Advance(TimeSpan.FromSeconds(2));
        Directory.CreateDirectory(disk);
        await job.RequestAsync();
        await Wait.UntilAsync(async () => (await job.StatusAsync()).LastGoodAt is not null);
        await second.DoAsync("signRemoteContract", waiting);
        await deal.ArrivesAsync(Move.Sign);
    }
}
