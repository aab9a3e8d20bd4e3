using Growr.Actors.Common;
using Growr.Features.Backups;
using Growr.Host.Tests.Backup.Moving;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Microsoft.AspNetCore.Http;
using static Growr.Host.Tests.Backup.Leaving.LeavingSteps;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>An organization turns its copies off.</summary>
[Slow]
public sealed class StoppedCopyTests
{
    [Fact]
    public async Task Two_separate_admins_turn_copies_off_and_on_again()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var host = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync(), hasProject: false);
        var grace = await lender.AdminAsync(by: lender.Operator);
        var herOther = await lender.AdminAsync(by: grace);
        var stop = new StopOrganizationBackup();
        await RefusesAsync(Codes.IllegalState, lender.DoAsync(stop, grace));
        await lender.SendCopiesAsync(bucket.Setting);

        Assert.Equal(bucket.Url, (await lender.DoAsync(stop, grace)).Place);
        await RefusesAsync(Codes.Forbidden, lender.DoAsync(stop, herOther));
        Assert.Null((await lender.DoAsync(stop, lender.SecondAdmin)).Place);

        await host.Node.AdvanceAsync(TimeSpan.FromHours(2));
        Assert.Single(Directory.GetFiles(bucket.Folder, "*.tar.gz.age"));
        Assert.Single((await lender.SendCopiesAsync(bucket.Setting)).Kept);
        Assert.Empty(host.Log.Errors);
    }

    [Fact]
    public async Task A_copy_that_is_being_made_ends_without_a_fault()
    {
        await using var bucket = await TestBucket.OpenAsync();
        await using var host = new TestHost();
        var lender = await Lender.FoundAsync(await host.StartAsync(), hasProject: false);
        var asked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var stopped = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        bucket.Instead = async http =>
        {
            asked.TrySetResult();
            await stopped.Task.WaitAsync(http.RequestAborted);
            await http.Response.WriteAsync("<ListBucketResult></ListBucketResult>");
        };
        await lender.DoAsync(bucket.Setting);
        await lender.DoAsync(bucket.Setting, lender.SecondAdmin);
        await asked.Task.WaitAsync(Wait.Patience, TestContext.Current.CancellationToken);

        await lender.DoAsync(new StopOrganizationBackup());
        await lender.DoAsync(new StopOrganizationBackup(), lender.SecondAdmin);
        stopped.SetResult();

        await host.Node.IdleAsync();
        Assert.Contains("turned off while one was being made", $"{host.Log}");
        Assert.Empty(host.Log.Errors);
    }
}
