using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Backups;
using Growr.Features.Backups.Age;
using Growr.Features.Backups.Places;
using Growr.Features.Core;
using Growr.Features.Tenancy;
using Growr.Host.Tests.Features.Accounts.Approving;
using Growr.Host.Tests.Support;
using Growr.Host.Tests.Web.Api;
using Growr.Host.Tests.Web.Portals;
using Growr.Node.Outbound;
using Growr.Node.Running;
using Microsoft.AspNetCore.Http;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>An organization gets its own copies.</summary>
[Slow]
public sealed class AutomaticCopyTests
{
    [Fact]
    public async Task Two_separate_admins_choose_the_bucket_or_a_sole_one_with_her_password_and_all_are_told()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var mail = new MailInbox();
        await using var portal = await StartAsync(usual => usual.With(new DeliverySettings(mail.Settings, null)));
        var lender = await Lender.FoundAsync(portal.Api.Gate, hasProject: false);
        var grace = await JoinAsync("grace@ahero.example", lender.Operator);
        var herOther = await JoinAsync("other@ahero.example", grace);

        Assert.Null((await lender.DoAsync(bucket.Setting, grace)).Place);
        await BothHearAsync("destination for your copies is proposed");
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(bucket.Setting, herOther));
        Assert.Equal(bucket.Url, (await lender.DoAsync(bucket.Setting, lender.SecondAdmin)).Place);
        await BothHearAsync("destination of your copies has changed");
        await lender.CopiedAsync();

        await RefusesAsync(Codes.Validation, lender.DoAsync(new MoveOrganization(lender.Tenant, NewHost), grace));
        var move = new MoveOrganization(lender.Tenant, NewHost, KeyEnding);
        Assert.Equal(OrganizationStatus.Active, (await lender.DoAsync(move, grace)).Status);
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(move, herOther));
        await lender.ChooseAsync(ApprovalPolicy.Sole);
        await Assert.ThrowsAsync<RefusedError>(() => lender.DoAsync(move with { Approval = new("no", "Cost") }, grace));
        var moved = await lender.DoAsync(move with { Approval = new(ApiClient.Password, "Cost") }, grace);
        Assert.Equal(OrganizationStatus.Moved, moved.Status);
        await BothHearAsync("organization is moving");

        async Task<Caller> JoinAsync(string email, Caller by)
        {
            var invited = await lender.DoAsync(new AddMember(new()
            {
                Type = UserType.OriginatorAdmin,
                OrganizationId = lender.Tenant,
                Name = "Grace",
                Email = email,
            }), by);
            var code = (await NextAsync("the code ")).Split("the code ")[1][..6];
            await lender.DoAsync(new RegisterInvited(email, code, ApiClient.Password), Caller.Public);
            return lender.Admin with { User = invited.User.Id };
        }

        async Task BothHearAsync(string words)
        {
            var letters = await NextAsync(words) + await NextAsync(words);
            Assert.All(["grace@", "other@"], admin => Assert.Contains(admin, letters));
        }

        Task<string> NextAsync(string words) => Wait.ForAsync(mail.NextAsync, letter => letter.Contains(words));
    }

    [Fact]
    public async Task Copies_come_hourly_also_in_a_suspension_and_a_stalled_bucket_delays_no_other_backup()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var stalled = await TestBucket.OpenAsync();
        using var place = new TestFolder();
        var backups = new BackupSettings(new FolderPlace(place.Path)) { Recipient = RecoveryKey.New().Recipient };
        await using var portal = await StartAsync(usual => usual.With(backups));
        var lender = await Lender.FoundAsync(portal.Api.Gate, hasProject: false);
        var neighbour = await Lender.FoundAsync(portal.Api.Gate, number: 1, hasProject: false);
        var first = (await lender.SendCopiesAsync(bucket.Setting)).Kept[0];
        await StrangersAreRefusedAsync(lender, neighbour);
        await BadValuesAreRefusedAsync(lender, bucket.Setting);

        await lender.DoAsync(new SuspendOrganization(lender.Tenant, "Unpaid"), lender.Operator);
        await portal.Node.AdvanceAsync(TimeSpan.FromHours(1));
        var copies = await lender.AskAsync(new GetBackups(lender.Tenant), lender.Operator);
        Assert.Equal(portal.Node.Now, copies.LastGoodAt);

        var isAsked = stalled.StallAsync();
        await neighbour.DoAsync(stalled.Setting);
        await neighbour.DoAsync(stalled.Setting, neighbour.SecondAdmin);
        await isAsked;
        var filesBefore = Directory.GetFiles(place.Path).Length;
        File.Delete(Path.Combine(bucket.Folder, first.Name));
        await lender.DoAsync(new RotateDataKey());
        var lost = Assert.Single((await lender.TriedAsync()).Alerts);
        Assert.True(await lender.DoAsync(new ResolveBackupAlert(lost.Id, lender.Tenant)));
        Assert.Equal(3, (await lender.CopiedAsync()).Kept.Length);
        await portal.Node.Get<BackupJob>().RunNowAsync(default);
        Assert.Equal(filesBefore + 2, Directory.GetFiles(place.Path).Length);
        Assert.True(await neighbour.AskAsync(new GetBackups(neighbour.Tenant)) is { IsDue: true, Fault: null });
    }

    [Fact]
    public async Task An_admins_bucket_cannot_be_on_this_machine_or_fill_its_memory()
    {
        await using var bucket = await TestBucket.OpenAsync();
        var requests = 0;
        bucket.Instead = http => http.Response.WriteAsync(new string(' ', ++requests + (5 << 20)));

        Assert.Contains("Not a public address", await FaultAsync(isLoopbackAllowed: false));
        Assert.Equal(0, requests);
        Assert.Contains("maximum buffer size", await FaultAsync(isLoopbackAllowed: true));
        bucket.Instead = http => http.Response.WriteAsync($"""
            <ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>{++requests}</NextContinuationToken>
            <Contents><Key>{new string('x', 200_000 + requests)}</Key></Contents></ListBucketResult>
            """);
        Assert.Contains("too many files", await FaultAsync(isLoopbackAllowed: true));

        async Task<string> FaultAsync(bool isLoopbackAllowed)
        {
            using var web = new OutsideWeb(isLoopbackAllowed);
            var place = new BucketPlace(BucketAddress.Parse(bucket.Url), "office", "secret") { Web = web };
            return (await Assert.ThrowsAsync<UserError>(() => place.ListAsync(CancellationToken.None))).Message;
        }
    }

    private static async Task StrangersAreRefusedAsync(Lender lender, Lender neighbour)
    {
        foreach (var (who, code) in new[] { (neighbour.Admin, Codes.NotFound), (lender.Agent.Caller, Codes.Forbidden) })
        {
            await RefusesAsync(code, lender.AskAsync(new GetBackups(lender.Tenant), who));
            await RefusesAsync(code, lender.DoAsync(new BackUpNow(lender.Tenant), who));
            await RefusesAsync(code, lender.DoAsync(new ResolveBackupAlert("a", lender.Tenant), who));
            await RefusesAsync(code, lender.DoAsync(new MoveOrganization(lender.Tenant, NewHost), who));
            await RefusesAsync(Codes.Forbidden, lender.AskAsync(new GetBackups(), who));
            await RefusesAsync(Codes.Forbidden, lender.DoAsync(new BackUpNow(), who));
            await RefusesAsync(Codes.Forbidden, lender.DoAsync(new ResolveBackupAlert("a"), who));
        }
        await RefusesAsync(Codes.IllegalState, neighbour.DoAsync(new BackUpNow(neighbour.Tenant)));
    }

    private static async Task BadValuesAreRefusedAsync(Lender lender, SetOrganizationBackup good)
    {
        await NamesAsync("recipient", good with { Recipient = good.Recipient[..^1] });
        await NamesAsync("bucket", good with { Bucket = "/var/backups" });
        await NamesAsync("bucket", good with { Bucket = good.Bucket.Replace("//", "//office:secret@") });
        await NamesAsync("accessKey", good with { AccessKey = "two\nlines" });
        await NamesAsync("secretKey", good with { SecretKey = " " });
        await NamesAsync("keyEnding", good with { KeyEnding = "ABC" });
        await NamesAsync("to", new MoveOrganization(lender.Tenant, "Kisumu"));
        await NamesAsync("keyEnding", new MoveOrganization(lender.Tenant, NewHost, RecoveryKey.New().Reveal()));

        async Task NamesAsync<T>(string field, Command<T> command) =>
            Assert.Equal(field, (await RefusesAsync(Codes.Validation, lender.DoAsync(command))).Field);
    }

    private static Task<PortalNode> StartAsync(Func<NodeSettings, NodeSettings> changed) =>
        PortalNode.StartAsync(usual => changed(usual with { AsksLoopback = true }), clock: new TestClock());
}
