using System.Text.Json.Serialization;

namespace Growr.Features.Accounts.Delivery;

/// <summary>Why a text message has not reached its phone, or may not have.</summary>
[JsonConverter(typeof(CodeEnumConverter<MessageProblem>))]
public enum MessageProblem
{
    /// <summary>The owner of the phone has blocked the sender, for example with STOP.</summary>
    Blocked,

    /// <summary>The number does not exist, or cannot receive text messages.</summary>
    InvalidNumber,

    /// <summary>The phone was off or out of reach.</summary>
    PhoneUnreachable,

    /// <summary>The gateway or the mobile network has given the message up for another reason.</summary>
    Rejected,

    /// <summary>The node's account with the gateway has no credit, or is suspended.</summary>
    NoCredit,

    /// <summary>The gateway does not accept the node's key, sender or another setting.</summary>
    WrongSettings,

    /// <summary>The gateway could not be reached, or was busy.</summary>
    GatewayUnavailable,

    /// <summary>The gateway gave no clear answer, so the message may have been sent.</summary>
    Unconfirmed,

    /// <summary>It was not sent, because the organization had used its quota of text messages for the month.</summary>
    OverQuota,
}
