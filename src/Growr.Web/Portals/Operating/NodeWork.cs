using Growr.Features.Accounts;
using Growr.Features.Backups;
using Growr.Features.Core.Wording;
using Growr.Features.Live;
using Growr.Features.Network;
using Growr.Features.Operating;
using Growr.Features.Tenancy;
using Growr.Web.Portals.Office.Waiting;

namespace Growr.Web.Portals.Operating;

/// <summary>The operator's list of work: what is wrong with the node, and what only an operator can decide.</summary>
internal sealed class NodeWork(NodeStatus status)
{
    public const string Path = "node";

    public NodeStatus Status => status;

    public List<WorkItem> Items { get; } = [];

    public IReadOnlyList<ClusterMemberView> Members { get; private set; } = [];

    public List<OrganizationView> Organizations { get; private set; } = [];

    public List<UnsentMessage> Unsent { get; private set; } = [];

    /// <summary>Null while a part of the node is silent.</summary>
    public BackupStatus? Backups { get; private set; }

    /// <param name="visit">With the rights of an operator.</param>
    public static async Task<NodeWork> FindAsync(Visit visit)
    {
        var (work, T) = (new NodeWork(await visit.AskAsync(new GetNodeStatus())), visit.Words);
        if (visit.IsDateInDoubt)
            work.Warn(T["Changes wait until today's date is confirmed"], null, "date");
        foreach (var book in work.Status.BooksOutOfService)
            work.Warn(T["A book of {0} is out of service", book.Organization], book.Reason, "node/network");
        work.Items.AddRange(work.Status.StoppedOrganizations.Select(stopped => WarningOf(T, stopped)));
        if (work.Status.FreeDiskBytes < HealthCheck.FreeBytesMin)
            work.Warn(T["The disk is nearly full"], null, Path);
        foreach (var database in work.Status.Databases.Where(database => database.Problem is not null))
            work.Warn(T["A server of the database needs attention"], database.Problem, Path);
        // What is asked next would wait for the part that is silent, and the warning would never be seen.
        if (work.Status.SilentPart is { } part)
            work.Warn(T["A part of the node does not answer"], part, Path);
        else
        {
            await work.FindFaultsAsync(visit, T);
            await work.FindRequestsAsync(visit, T);
        }
        visit.Counts.Note(visit, Path, work.Items.Count);
        return work;
    }

    internal static WorkItem WarningOf(Words T, StoppedOrganization stopped)
    {
        var isGoingBack = stopped.Reason == Node.Running.OrganizationGuard.GoingBackReason;
        var title = isGoingBack
            ? T["{0} is stopped while it goes back to a backup", stopped.Name]
            : T["{0} is stopped, because some of its data cannot be used", stopped.Name];
        return new(title, "node/organizations") { IsWarning = true, Note = isGoingBack ? null : stopped.Reason };
    }

    private async Task FindFaultsAsync(Visit visit, Words T)
    {
        (Members, Unsent) = (await visit.AskAsync(new ListClusterMembers()), await visit.AllAsync(new ListOutbox()));
        (var days, Backups) = (await visit.AllAsync(new ListBusinessDays()), await visit.AskAsync(new GetBackups()));
        foreach (var member in Members.Where(one => one.State == ClusterMemberState.Unreachable))
            Warn(T["The member {0} cannot be reached", member.Name], member.Address, "node/network");
        foreach (var day in days.Where(one => one.DaysBehind > 1 || one.Fault is not null))
            Warn(T["The days of {0} are not closed", day.Organization], day.Fault, "node/jobs");
        foreach (var day in days.Where(one => one.DaysAhead > 0))
            Warn(T["The business date of {0} is ahead of the clock", day.Organization], null, "node/jobs");
        // An admin who is also the operator gets no other warning of this.
        if (Backups.Place is null && visit.IsAlsoOperator)
            Warn(T["This node makes no backups, so a broken disk loses everything"], null, "node/backups");
        if (BackupWords.AlarmOf(T, Backups) is { } backups)
            Warn(backups, Backups.Fault, "node/backups");
        foreach (var later in await visit.AskAsync(new ListLaterHosts()))
            Warn(T["{0} seems to work at another host too", later.Organization], null,
                $"node/organizations/{later.OrganizationId}");
        if (Backups.IsOnDataDisk)
            Warn(T["The backups are on the same disk as the data, and would be lost with it"], null, "node/backups");
        if (Unsent.Count(one => one.Tries > 0) is > 0 and var failed)
            Warn(T.Count(failed, "{0} message was not delivered", "{0} messages were not delivered"), null,
                "node/jobs");
        Items.AddRange(await LimitTasks.FindAsync(visit));
    }

    private async Task FindRequestsAsync(Visit visit, Words T)
    {
        if (await visit.AskAsync(new GetNetworkStatus()) is { } network)
            Items.AddRange(network.SecondListings.Where(one => !one.IsFormerHost && !one.IsBarred)
                .Select(one => one.Organization)
                .Union(network.WitnessedHosts.Where(one => one.HasOtherHost).Select(one => one.Organization))
                .Select(name => new WorkItem(T["Check which host a lender has"], "node/network") { Note = name }));
        Organizations = await visit.AllAsync(new ListOrganizations());
        var admins = (await visit.AskAsync(new ListUnconfirmedAdmins { First = Paging.SizeMax })).Items()
            .ToLookup(admin => admin.Tenant);
        foreach (var one in Organizations)
            Items.AddRange(admins[one.Id].Select(admin => T["Check who uses the admin account of {0}", admin.Name])
                .Concat(one.PolicyRequests.Where(request => request.Policy is not null)
                    .Select(_ => T["A change to approvals is requested"]))
                .Select(title => new WorkItem(title, $"node/organizations/{one.Id}") { Note = one.Name }));
    }

    private void Warn(string title, string? note, string path) =>
        Items.Add(new(title, path) { IsWarning = true, Note = note });
}
