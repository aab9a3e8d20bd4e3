using Growr.Actors.Common;
using Growr.Actors.Tenancy;
using Growr.Features.Backups;
using Growr.Features.Backups.Archives;
using Growr.Features.Loans;
using Growr.Host.Tests.Support;
using Growr.Node.Jobs;
using Growr.Node.Running;

namespace Growr.Host.Tests.Backup;

internal static class GoingBackSteps
{
    /// <summary>What the command does.</summary>
    public static void Hand(this GrowrNode node, TenantId tenant, BackupSource backup, NodeKeys keys) =>
        new GoingBackRequest(node.Features, NodePlace.Of(node.Settings), tenant, Progress.None, acceptsDamage: false)
            .Hand(backup, keys);

    public static async Task<TestBackup> BackUpAsync(this GrowrNode node)
    {
        await node.IdleAsync();
        var backup = TestBackup.Write(NodePlace.Of(node.Settings), full: null)!;
        Assert.False(backup.Note.IsDamaged, backup.Note.DamageText);
        return backup;
    }

    /// <summary>Hands a backup over, and lets the node find it.</summary>
    public static Task AskToGoBackAsync(this Lender lender, TestBackup backup)
    {
        lender.Gate.Node.Hand(lender.Tenant, backup.Source, backup.Keys);
        return lender.Gate.Node.AdvanceAsync(TimeSpan.FromMinutes(1));
    }

    public static async Task ApproveAsync(this Lender lender)
    {
        var approval = new ApproveGoingBack(lender.GoingBack().Id);
        Assert.False(await lender.DoAsync(approval));
        Assert.True(await lender.DoAsync(approval, lender.SecondAdmin));
        await lender.Gate.Node.IdleAsync();
    }

    public static GoingBack GoingBack(this Lender lender) =>
        lender.Gate.Node.FindOrganization(lender.Tenant)!.GoingBack!;

    public static async Task<HashSet<LoanKey>> LoansAsync(this Lender lender) =>
        [.. (await lender.AskAsync(new ListLoans())).Edges.Select(edge => edge.Node.Key)];
}
