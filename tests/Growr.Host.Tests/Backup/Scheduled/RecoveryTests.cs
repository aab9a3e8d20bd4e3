using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Credentials;
using Growr.Features.Erasures;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Scheduled;

[Slow]
public sealed class RecoveryTests
{
    [Fact]
    public async Task An_older_backup_comes_back_without_the_people_who_were_erased_since()
    {
        await using var office = await BackedUpOffice.OpenAsync();
        var (lender, data) = (office.Lender, office.PathOf("restored"));
        var (stays, early, late) =
            (await lender.BorrowerAsync(), await lender.BorrowerAsync("Zuri"), await lender.BorrowerAsync("Neema"));
        var loan = await lender.LendAsync(stays);
        var older = Path.Combine(office.Place, (await office.UseKeyAsync()).Kept[0].Name);
        await lender.DoAsync(new EraseUser(early.Id));
        await lender.DoAsync(new RotateRecordKey(), stays.Caller);
        await office.AfterAsync(minutes: 60);
        await lender.DoAsync(new EraseUser(late.Id));
        await lender.DoAsync(new RotateDataKey());
        await office.AfterAsync(minutes: 0);
        await lender.InviteAsync("Amani");
        var unreadable = BackupName.Parse((await office.AfterAsync(minutes: 60)).Kept[0].Name)!;
        await File.WriteAllTextAsync(Path.Combine(office.Place, unreadable.Keys), "");

        var restored = await office.RunAsync("restore", older, "--data", data);

        Assert.Equal(0, restored.ExitCode);
        Assert.Contains($"{unreadable.Keys} cannot be opened", Assert.Single(restored.Errors));

        await using var node = await PortalNode.StartAsync(
            usual => usual with { DataFolder = data }, clock: new TestClock(office.Node.Now));
        await node.Node.IdleAsync();
        var again = new Lender(node.Api.Gate, lender.Tenant);
        Assert.Equal(Lender.Kes("6000"), (await again.LoanAsync(loan)).ContractAmount);
        Assert.Equal("Halima Njeri", (await again.AskAsync(new GetUser(stays.Id)))!.Name);
        foreach (var erased in (Member[])[early, late])
            Assert.Equal(UserStatus.Erased, (await again.AskAsync(new GetUser(erased.Id)))!.Status);
    }

    [Fact]
    public async Task A_folder_of_symbolic_links_opens_like_the_files()
    {
        await using var office = await BackedUpOffice.OpenAsync();
        await office.UseKeyAsync();
        var links = Directory.CreateDirectory(office.PathOf("links")).FullName;
        foreach (var path in Directory.GetFiles(office.Place))
            File.CreateSymbolicLink(Path.Combine(links, Path.GetFileName(path)), path);

        var verified = await office.RunAsync("backup", "verify", links);

        Assert.Empty(verified.Errors);
        Assert.Contains("is complete", verified.Output[0]);
    }

    [Fact]
    public async Task Each_mistake_gets_one_message_and_restores_nothing()
    {
        await using var office = await BackedUpOffice.OpenAsync();
        await FailsAsync("is a folder without automatic backups");
        var name = BackupName.Parse((await office.UseKeyAsync()).Kept[0].Name)!;
        Assert.StartsWith(name.Archive, (await InProcess.RunAsync("backup", "list", office.Place)).Output.Single());
        (await InProcess.RunAsync("backup", "verify", office.Place)).Fails("Give its recovery key", UserError.Usage);

        foreach (var path in Directory.GetFiles(office.Place))
        {
            var whole = await File.ReadAllBytesAsync(path);
            foreach (var changed in (byte[][])[[], whole[..^1], [.. whole[..300], (byte)~whole[300], .. whole[301..]]])
            {
                await File.WriteAllBytesAsync(path, changed);
                await FailsAsync($"{path} is damaged or incomplete");
            }
            await File.WriteAllBytesAsync(path, whole);
        }

        office.Key = RecoveryKey.New();
        await FailsAsync("This recovery key does not open");
        foreach (var path in Directory.GetFiles(office.Place)) File.Copy(path, path.Replace(name.Node, "00000000"));
        await FailsAsync("has backups of several nodes");

        async Task FailsAsync(string said)
        {
            (await office.RunAsync("restore", office.Place, "--data", office.PathOf("restored"))).Fails(said);
            Assert.False(Directory.Exists(office.PathOf("restored")));
        }
    }
}
