using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Accounts.Delivery;
using Growr.Features.Core.Store;
using Growr.Features.Core.Work;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Growr.Features.Operating;

/// <summary>
/// Begins and ends the <see cref="LaterHostHold"/>. No sign proves a move, because a former host can sign as the
/// organization, and a bucket's folder can be shared. So the admins decide, and each host holds payouts only once.
/// </summary>
internal sealed class LaterHosts(GrowrNode node, AccountsStore store, Outbox outbox, ILogger<LaterHosts> log)
{
    private const int ListedMax = 100;
    private const string OfNodes = "did:";
    private const string FindMarks = """SELECT "TenantId", "Name", "Offset" FROM followers WHERE "Name" LIKE @p1""";

    private static readonly Mark<DateTimeOffset> Dismissed = Mark.Instant("dismissed-host:");

    /// <summary>Holds an organization's payouts, and tells its admins and the operators.</summary>
    /// <param name="tenant">The organization.</param>
    /// <param name="host">See <see cref="LaterHost.Host"/>.</param>
    public async Task NoteAsync(TenantId tenant, string host)
    {
        var mark = LaterHostHold.Marks.Below(host);
        if (await mark.ReadAsync(store, tenant) is not null
            || await Dismissed.Below(host).ReadAsync(store, tenant) is not null)
            return;
        await store.DoAsync(async db =>
        {
            var isNew = await mark.MoveAsync(db, tenant, from: null, node.Now);
            if (isNew)
                await AddLettersAsync(db, tenant);
            return isNew;
        });
        outbox.Wake();
        log.LogWarning("{Tenant} seems to work at {Host} too, so its payouts are held. Ask its admins.", tenant, host);
    }

    /// <summary>
    /// The same for a node that the operator has not chosen to trust. Only the first node counts, because a former host
    /// could make any number of them, and so stop payouts again and again.
    /// </summary>
    public async Task NoteUntrustedAsync(TenantId tenant, string nodeDid)
    {
        var held = await store.DoAsync(db => LaterHostHold.Marks.Below(OfNodes).ReadBelowAsync(db, tenant));
        var dismissed = await store.DoAsync(db => Dismissed.Below(OfNodes).ReadBelowAsync(db, tenant));
        if (held.Count + dismissed.Count == 0)
            await NoteAsync(tenant, nodeDid);
    }

    /// <param name="tenant">Null for all organizations that have not moved.</param>
    public async Task<List<LaterHost>> OfAsync(TenantId? tenant)
    {
        var prefix = LaterHostHold.Marks.Name;
        var marks = await store.ReadAsync(
            tenant is { } id
                ? new Sql(FindMarks + """ AND "TenantId" = @p2""", prefix + "%", id.Value)
                : new Sql(FindMarks, prefix + "%"),
            row => (Owner: new TenantId(row.GetString(0)), Name: row.GetString(1), At: row.GetInt64(2)));
        var hosts = from mark in marks
                    let organization = node.FindOrganization(mark.Owner)
                    where organization is { Move: null }
                    orderby mark.At, mark.Name
                    select new LaterHost(organization.Id, organization.Name, mark.Name[prefix.Length..],
                        DateTimeOffset.FromUnixTimeMilliseconds(mark.At));
        return [.. hosts.Take(ListedMax)];
    }

    public static async Task DismissAsync(AccountsDb db, TenantId tenant, string host, DateTimeOffset now)
    {
        await LaterHostHold.Marks.Below(host).ClearAsync(db, tenant);
        await Dismissed.Below(host).MoveAsync(db, tenant, from: null, now);
    }

    /// <summary>What the former host has seen says nothing about the new one, which it may even name.</summary>
    public static void ForgetOnArrival(MovingData data)
    {
        foreach (var marks in (Mark<DateTimeOffset>[])[LaterHostHold.Marks, Dismissed])
            if (data.GoesBack) marks.CarryOver(data);
            else marks.ClearBelow(data.Tables, HoldScope.Restored);
    }

    private async Task AddLettersAsync(AccountsDb db, TenantId tenant)
    {
        var command = new CommandId($"later-host:{Ids.NewRandom()}");
        await outbox.AddNoticeAsync(db, Notice.LaterHostSeen, user: null, tenant, command);
        var operators = db.Users.Where(row => row.Type == UserType.NodeOperator || row.HasOperatorRights);
        foreach (var id in await operators.Select(row => row.Id).ToListAsync())
            await outbox.AddNoticeAsync(db, Notice.LaterHostSeen, new ActorId(id), tenant, command);
    }
}

/// <summary>Another node that seems to have taken over an organization, whose payouts are therefore held.</summary>
/// <param name="OrganizationId">ID of the organization.</param>
/// <param name="Organization">Its name.</param>
/// <param name="Host">The DID of that node, or the beginning of the names of its copies in the bucket.</param>
/// <param name="SeenAt">When this node noticed it.</param>
internal sealed record LaterHost(TenantId OrganizationId, string Organization, string Host, DateTimeOffset SeenAt);
