using System.Data;
using Growr.Actors.Tenancy;
using Growr.Features.Core.Store;

namespace Growr.Features.Accounts;

/// <summary>The columns of a user that <see cref="UserAccounts.Shown"/> needs. Most commands read them.</summary>
internal static class ShownColumns
{
    public static Sql Of(ActorId user) => new("""
        SELECT "Id", "TenantId", "Type", "Status", "Locale", "Name", "Contact", "ContactHash", "AgentId",
            "IsRestricted", "ProfileVersion", "StatusReason", "CreatedAt", "LastLoginAt", "InvitationExpiresAt",
            "PinResetAt", "ConsentVersion", "ConsentAt", "Membership", "RemindersStoppedAt", "SetUpBy",
            "InvestorProfile", "IsOperator", "HasOperatorRights", "FormerSetUps", "ResetBy", "ResetAt", "Branch"
        FROM users WHERE "Id" = @p1
        """, user.Value);

    public static UserRow Read(IDataRecord row) => new()
    {
        Id = row.GetString(0),
        TenantId = row.GetString(1),
        Type = row.Named<UserType>(2),
        Status = row.Named<UserStatus>(3),
        Locale = row.GetString(4),
        Name = row.BytesOrNull(5)!,
        Contact = row.BytesOrNull(6)!,
        ContactHash = row.GetString(7),
        AgentId = row.TextOrNull(8),
        IsRestricted = row.GetBoolean(9),
        ProfileVersion = row.GetInt64(10),
        StatusReason = row.BytesOrNull(11),
        CreatedAt = row.InstantOrNull(12)!.Value,
        LastLoginAt = row.InstantOrNull(13),
        InvitationExpiresAt = row.InstantOrNull(14),
        PinResetAt = row.InstantOrNull(15),
        ConsentVersion = row.TextOrNull(16),
        ConsentAt = row.InstantOrNull(17),
        Membership = row.BytesOrNull(18),
        RemindersStoppedAt = row.InstantOrNull(19),
        SetUpBy = row.TextOrNull(20),
        InvestorProfile = row.BytesOrNull(21),
        IsOperator = row.GetBoolean(22),
        HasOperatorRights = row.GetBoolean(23),
        FormerSetUps = row.TextOrNull(24),
        ResetBy = row.TextOrNull(25),
        ResetAt = row.InstantOrNull(26),
        Branch = row.GetInt32(27),
    };
}
