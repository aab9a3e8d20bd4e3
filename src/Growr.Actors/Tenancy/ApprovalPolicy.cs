using System.Text.Json.Serialization;
using Growr.Actors.Common;

namespace Growr.Actors.Tenancy;

/// <summary>What a decision that needs approval takes in an organization.</summary>
[JsonConverter(typeof(CodeEnumConverter<ApprovalPolicy>))]
public enum ApprovalPolicy
{
    /// <summary>Two admin accounts. Only some decisions check that they belong to two persons.</summary>
    Basic,

    /// <summary>One admin, with their password and a reason.</summary>
    Sole,

    /// <summary>Two separate persons, for every decision.</summary>
    Strict,
}
