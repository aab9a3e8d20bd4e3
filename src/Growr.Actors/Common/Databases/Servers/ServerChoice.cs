namespace Growr.Actors.Common;

/// <summary>The rule that tells which of the hosts is the primary to use. All processes apply the same one.</summary>
/// <remarks>
/// It orders primaries by PostgreSQL's timeline, which needs no write, and so also works for commands and beside older
/// members.
/// </remarks>
public static class ServerChoice
{
    /// <param name="sights">What each host has shown.</param>
    /// <param name="known">The history that was used last; null if there is none.</param>
    /// <param name="runInUse">The <see cref="ServerFacts.Run"/> of the server in use.</param>
    /// <param name="takesStandby">Whether a server that only reads will do.</param>
    public static ServerReport Judge(
        IReadOnlyList<HostSight> sights, ServerHistory? known, string? runInUse, bool takesStandby)
    {
        var writable = sights.Select(sight => sight.Facts).OfType<ServerFacts>()
            .Where(facts => facts.IsWritable).ToList();
        var possible = writable.FindAll(facts => !IsForeign(facts) && known?.Follows(facts.History) != true);
        var latest = possible.FindAll(facts => !possible.Exists(other => Outdates(other, facts)));
        var isTied = latest.DistinctBy(facts => facts.Run).Count() > 1;
        return new([.. sights.Select(sight => new HostReport(sight, StateOf(sight.Facts)))]) { Known = known };

        HostState StateOf(ServerFacts? facts) => facts switch
        {
            null => HostState.Unanswered,
            { IsWritable: false } when takesStandby => HostState.Primary,
            { IsWritable: false } when IsOtherInstallation(facts) => HostState.OtherInstallation,
            { IsStandby: true } => HostState.Standby,
            { IsWritable: false } => HostState.ReadOnly,
            _ when IsForeign(facts) => HostState.OtherInstallation,
            _ when !latest.Contains(facts) => HostState.FormerPrimary,
            _ when isTied && facts.Run != runInUse => HostState.Rival,
            { LacksReceipts: true } => HostState.WentBack,
            _ => HostState.Primary,
        };

        bool IsOtherInstallation(ServerFacts facts) =>
            known is not null && facts.History.Installation != known.Installation;

        // After pg_upgrade or a restored dump, another installation has the node's data, and the old one is off.
        bool IsForeign(ServerFacts facts) => IsOtherInstallation(facts)
            && (facts.LacksReceipts
                || sights.Count > 1 && !facts.HasReceiptTable
                || writable.Exists(other => !IsOtherInstallation(other)));
    }

    private static bool Outdates(ServerFacts one, ServerFacts other) =>
        one.History.Follows(other.History) || one.History == other.History && other.LacksReceipts && !one.LacksReceipts;
}
