using System.Data;
using Growr.Actors.Investing;
using Growr.Actors.Tenancy;
using Growr.Features.Accounts;
using Growr.Features.Core.Store;

namespace Growr.Features.Investing;

/// <summary>What becomes of an organization's investors when it moves.</summary>
internal static class MovingInvestors
{
    /// <summary>Local investors belong to the node. The copy takes along those who have signed a contract, or written
    /// a line about capital without one.</summary>
    public static void TakeAlong(MovingData data)
    {
        var signers = data.Host.Has("users") ? SignersOf(data) : [];
        data.Change(db => db.Users.AddRange(
            from investor in signers
            from row in data.Host.Rows("""
                SELECT "Id", "TenantId", "Locale", "CreatedAt", "Name", "Contact", "LastLoginAt" FROM users
                WHERE "Id" = @p1 AND "Type" = 'INVESTOR' AND "Status" NOT IN ('ERASED', 'LEFT')
                """, AccountOf, investor.Value)
            select ArrivingAccounts.Invited(row, data.Tenant, data.Keys)));
        data.Erased.UnionWith(signers.Where(investor => data.Host.Rows(
            """SELECT 1 FROM users WHERE "Id" = @p1 AND "Status" = 'ERASED' """, _ => true, investor.Value) is not []));
    }

    /// <summary>An investor is found by an ID among both guests and users, so one must not pass for the other.
    /// </summary>
    public static void RequireOwnIds(MovingData data)
    {
        var guests = data.Tables.Rows("""SELECT "Id" FROM guests""", row => row.GetString(0));
        var hostGuests = data.Host.Rows("""SELECT "Id" FROM guests""", row => row.GetString(0));
        const string Find = """SELECT 1 FROM users WHERE "Id" = @p1""";
        var taken = guests.Where(id => data.Host.Rows(Find, _ => true, id) is not [])
            .Concat(hostGuests.Where(id => data.Tables.Rows(Find, _ => true, id) is not []));
        foreach (var id in taken) data.Clash($"Somebody else has the ID {id} here.");
    }

    private static HashSet<ActorId> SignersOf(MovingData data)
    {
        var investors = new Dictionary<IntentId, ActorId>();
        var signers = new HashSet<ActorId>();
        foreach (var stored in data.Events(EntityKinds.Intents))
            switch (stored.Event)
            {
                case IntentEvents.InvitationRequested asked: investors[asked.IntentId] = asked.Investor; break;
                case IntentEvents.InvestorInvited invited: investors[invited.IntentId] = invited.Investor; break;
                case IntentEvents.LineNoted { WithoutContractIn: not null } noted: signers.Add(noted.Meta.By); break;
                case IntentEvents.ContractSigned signed when investors.TryGetValue(signed.IntentId, out var investor):
                    signers.Add(investor);
                    break;
            }
        return signers;
    }

    private static UserRow AccountOf(IDataRecord row) => new()
    {
        Id = row.GetString(0),
        TenantId = row.GetString(1),
        Type = UserType.Investor,
        Status = UserStatus.Invited,
        Locale = row.GetString(2),
        CreatedAt = DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(3)),
        Name = (byte[])row.GetValue(4),
        Contact = (byte[])row.GetValue(5),
        LastLoginAt = row.InstantOrNull(6),
        ContactHash = "",
    };
}
