using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>Kind of account.</summary>
[JsonConverter(typeof(CodeEnumConverter<UserType>))]
public enum UserType
{
    /// <summary>An operator, who runs the node.</summary>
    NodeOperator,

    /// <summary>An admin, who manages an organization that lends.</summary>
    OriginatorAdmin,

    /// <summary>An agent, who visits borrowers and takes cash.</summary>
    OriginatorAgent,

    /// <summary>An investor, who provides capital.</summary>
    Investor,

    /// <summary>A borrower, who takes loans.</summary>
    Borrower,

    /// <summary>An accountant or auditor, who reads an organization's books and changes nothing in them.</summary>
    Auditor,
}

/// <summary>Whether the person has registered, and whether the account can be used.</summary>
[JsonConverter(typeof(CodeEnumConverter<UserStatus>))]
public enum UserStatus
{
    /// <summary>The person has not registered yet.</summary>
    Invited,

    /// <summary>The person can sign in.</summary>
    Active,

    /// <summary>The person cannot sign in. A borrower's payments still count.</summary>
    Blocked,

    /// <summary>The person's data has been deleted.</summary>
    Erased,

    /// <summary>The person has left the organization, and the account is closed.</summary>
    Left,
}

/// <summary>What happens to an account; which of it is possible when stands in <see cref="UserLifecycle"/>.</summary>
public enum UserStep { Invite, Register, Block, Unblock, Erase, Leave, ResetPin, ResetPassword, ChangeContact }

/// <summary>Who asks for something: a kind of user, the node itself, another node, or nobody in particular.</summary>
[JsonConverter(typeof(CodeEnumConverter<Role>))]
public enum Role { NodeOperator, OriginatorAdmin, OriginatorAgent, Investor, Borrower, System, Peer, Public, Auditor }
