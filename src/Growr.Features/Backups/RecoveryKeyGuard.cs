namespace Growr.Features.Backups;

/// <summary>
/// A node that needs backups makes none without a recovery key. It must start, because its pages print that key. So its
/// real organizations wait instead.
/// </summary>
internal sealed class RecoveryKeyGuard(GrowrNode node, BackupStore store) : IWorkGuard
{
    // A key can be replaced, but not removed.
    private volatile bool _hasKey;

    public async Task RequireMayWorkAsync(TenantId tenant)
    {
        var needsPrintedKey = node.Settings.Find<BackupSettings>() is { IsRequired: true, Recipient: null };
        if (_hasKey || !needsPrintedKey || node.FindOrganization(tenant) is not { IsSandbox: false })
            return;
        if ((await store.ReadAsync()).Row.Recipient is null)
            throw new RefusedError(Codes.IllegalState,
                "This node makes no backups yet. Its operator must first print the recovery key under Backups.");
        _hasKey = true;
    }
}
