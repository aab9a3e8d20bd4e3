using Growr.Actors.Common;
using Growr.Features.Backups;
using Growr.Host.Tests.Support;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup.Leaving;

/// <summary>What a lender's two admins do to leave their host.</summary>
internal static class LeavingSteps
{
    public const string NewHost = "https://loans.ahero.example";

    /// <summary>The node takes its admins' word for the ending, because it never sees the key.</summary>
    public const string KeyEnding = "ENDING";

    public static async Task<BackupStatus> SendCopiesAsync(this Lender lender, SetOrganizationBackup setting)
    {
        await lender.DoAsync(setting);
        await lender.DoAsync(setting, lender.SecondAdmin);
        return await lender.CopiedAsync();
    }

    public static async Task MoveAsync(this Lender lender)
    {
        await lender.DoAsync(new MoveOrganization(lender.Tenant, NewHost, KeyEnding));
        await lender.DoAsync(new MoveOrganization(lender.Tenant, NewHost, KeyEnding), lender.SecondAdmin);
    }

    /// <summary>The state of the copies when the job has done what is due.</summary>
    public static async Task<BackupStatus> TriedAsync(this Lender lender)
    {
        await lender.Gate.Get<OrganizationCopies>().RunNowAsync(lender.Tenant);
        return await lender.AskAsync(new GetBackups(lender.Tenant));
    }

    public static async Task<BackupStatus> CopiedAsync(this Lender lender)
    {
        var copies = await lender.TriedAsync();
        Assert.True(copies is { IsDue: false, Fault: null, Kept: not [] }, $"{copies}");
        return copies;
    }

    public static async Task<Refusal> RefusesAsync(string code, Task request)
    {
        var refusal = (await Assert.ThrowsAsync<RefusedError>(() => request)).Refusal;
        Assert.True(refusal.Code == code, $"{refusal.Code}: {refusal.Message}");
        return refusal;
    }
}
