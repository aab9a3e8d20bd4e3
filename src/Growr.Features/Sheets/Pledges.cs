using System.Text.Json;
using Growr.Actors.Lending;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;
using Growr.Features.Guarantees;
using Growr.Features.Loans;

namespace Growr.Features.Sheets;

/// <summary>
/// A group's joint liability. A pledge is only a member's permission to take guarantees from her. Those are ordinary
/// guarantees of their loans, so nothing that happens to the pledge or the group changes them.
/// </summary>
internal sealed class Pledges(AccountsStore store, UserAccounts users, LoanLookup lookup, Guarantors guarantors)
    : IPledges
{
    public static RefusedError NotAsked => new(Codes.IllegalState, "Your group does not ask you for a new pledge.");

    /// <summary>Null for a person without a group.</summary>
    public async Task<Pledger?> OfAsync(TenantId tenant, ActorId? member) =>
        (await ReadAsync(new($"""{Select} AND m."UserId" = @p2""", tenant.Value, member?.Value ?? "")))
        .FirstOrDefault();

    public Task<List<Pledger>> OfGroupAsync(TenantId tenant, string group) =>
        ReadAsync(new($"""{Select} AND m."GroupId" = @p2 ORDER BY 1""", tenant.Value, group));

    public Task<List<Pledger>> SignedAsync(TenantId tenant) =>
        ReadAsync(new($"""{Select} AND m."Pledge" IS NOT NULL ORDER BY 1""", tenant.Value));

    /// <summary>Changes a member's pledge once for this command. Her lock keeps loans from taking it meanwhile.
    /// </summary>
    public async Task ChangeAsync(
        Call call, ActorId member, string content, Func<Pledger, Task<SignedPledge?>> change, bool declines = false)
    {
        using var turn = await call.Get<ApplicantLocks>().AcquireAsync([member.Value]);
        var done = call.Get<DoneCommands>();
        if (await store.DoAsync(db => done.HasAsync(db, call, member.Value, content)))
            return;
        var before = await OfAsync(call.Tenant, member) ?? throw Groups.Unknown;
        var after = await change(before);
        (await store.DoAsync(async db =>
        {
            var taken = await done.TakeAsync(db, call, member.Value, content);
            if (taken is Answer<bool>.Granted { Value: false }
                && await db.GroupMembers.FindAsync(member.Value) is { } row && row.GroupId == before.GroupId)
            {
                row.Pledge = Write(after);
                row.HasDeclined |= declines;
            }
            return taken;
        })).OrThrow();
    }

    public async Task<bool> ApplyToAsync(Call call, LoanView loan) => await BorrowerAsync(call, loan) is not null;

    public async Task<CommandReply> TakeAsync(Call call, LoanView loan, CommandId command)
    {
        var borrower = await BorrowerAsync(call, loan);
        var group = borrower?.GroupId;
        var members = group is null || loan.Security is null ? [] : await OfGroupAsync(call.Tenant, group);
        if (borrower is not null && members is not [])
            await guarantors.NoteAsync(call.Tenant, borrower.UserId, loan.Key);
        // Under their locks, two loans cannot both fit into one pledge or limit.
        using var turns = await call.Get<ApplicantLocks>().AcquireAsync(members.Select(member => member.UserId.Value));
        var today = await call.TodayAsync();
        var offered = new List<OfferedPledge>();
        foreach (var member in members.Where(member => member.UserId != borrower!.UserId))
            if (await OfAsync(call.Tenant, member.UserId) is { } now && now.GroupId == group && now.CountsOn(today)
                && await OfferAsync(call, now, loan) is { } pledge)
                offered.Add(pledge);
        return await call.Node.Lending.Send(
            new GuaranteeCommands.TakePledges(call.IdOf(loan.Key), command, call.ActorAs(loan.UserDid), [.. offered]));
    }

    /// <summary>Groups go back, but each member keeps their present answer. A pledge has ended with its membership.
    /// </summary>
    public static void CarryOver(MovingData data) => data.Tables.Run("""
        UPDATE main.group_members AS old SET ("Pledge", "HasDeclined") = (
            SELECT max("Pledge"), coalesce(max("HasDeclined"), false) FROM present.group_members kept
            WHERE (kept."UserId", kept."GroupId") = (old."UserId", old."GroupId"))
        WHERE "UserId" IN (SELECT "Id" FROM present.users)
        """);

    public static T? Read<T>(string? json) => json is null ? default : JsonSerializer.Deserialize<T>(json, Json);

    public static string? Write(object? value) => value is null ? null : JsonSerializer.Serialize(value, Json);

    // Only those who stand for the others are covered by them.
    private async Task<Pledger?> BorrowerAsync(Call call, LoanView loan) =>
        await OfAsync(call.Tenant, (await lookup.BorrowerOfAsync(call.Tenant, loan))?.Id) is { } borrower
        && borrower.CountsOn(await call.TodayAsync())
            ? borrower
            : null;

    private async Task<OfferedPledge?> OfferAsync(Call call, Pledger member, LoanView loan)
    {
        var given = (await guarantors.GivenAsync(call.Tenant, member.UserId)).ToLookup(its => its.Loan.Key == loan.Key);
        var earlier = given[true].FirstOrDefault(its => its.Guarantee.IsPledged);
        var number = earlier?.Guarantee.Number;
        var room = await PledgeRoom.FreeOfAsync(call.Node, member.Signed!, given[false], loan);
        if (room.Currency != loan.ContractAmount.Currency
            || given[true].Any(its => its.Guarantee.Status == GuaranteeStatus.Withdrawn)
            || await users.FindAsync(member.UserId) is not { Status: UserStatus.Active } person
            || await GuarantorChecks.FaultAsync(call, person, loan, number) is not null)
            return null;
        if ((await call.Get<GuaranteeLimits>().OfAsync(call.Tenant, person.Id, loan)).Free is { } free)
            room = free.Currency == room.Currency ? Money.Min(room, free) : Money.Zero(room.Currency);
        return await guarantors.NoteAsync(call.Tenant, person.Id, loan.Key) is { } box
            ? new(box, member.Signed!.PaperHash, room, number)
            : null;
    }

    private async Task<List<Pledger>> ReadAsync(Sql query) => [.. await store.ReadAsync(query, row => new Pledger(
        new(row.GetString(0)), row.GetString(1), row.GetString(2),
        Read<Money?>(row.IsDBNull(3) ? null : row.GetString(3)),
        Read<SignedPledge>(row.IsDBNull(4) ? null : row.GetString(4)), row.GetBoolean(5)))];

    private static readonly JsonSerializerOptions Json = WireTypes.JsonOptions();

    private const string Select = """
        SELECT m."UserId", m."GroupId", g."Name", g."PledgeTotal", m."Pledge", m."HasDeclined" FROM group_members m
        JOIN groups g ON g."TenantId" = m."TenantId" AND g."Id" = m."GroupId" WHERE m."TenantId" = @p1
        """;
}

/// <summary>A member of a group, with what it asks her to pledge and what she has signed.</summary>
internal sealed record Pledger(
    ActorId UserId, string GroupId, string GroupName, Money? Asked, SignedPledge? Signed, bool HasDeclined)
{
    public SignedPledge? ValidOn(DateOnly day) => Signed?.Until() >= day ? Signed : null;

    public bool CountsOn(DateOnly day) => Asked is not null && ValidOn(day) is { AwaitsConfirmation: false };

    public Money? ToSignOn(DateOnly day) => HasDeclined || ValidOn(day)?.Total == Asked ? null : Asked;
}

internal sealed record SignedPledge(Money Total, DateOnly SignedOn, string PaperHash, bool AwaitsConfirmation)
{
    public static DateOnly UntilFrom(DateOnly day) => day.AddYears(1);

    public DateOnly Until() => UntilFrom(SignedOn);
}
