using Growr.Actors.Tenancy;

namespace Growr.Features.Core;

/// <summary>Who may call a use case. Each must have one of these.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal abstract class AccessAttribute : Attribute
{
    public abstract Access Access { get; }
}

/// <summary>For those to whom the table of rights gives something.</summary>
internal sealed class NeedsAttribute(Act act) : AccessAttribute
{
    /// <summary>Whether the public is asked in the table, too, instead of being sent to sign in.</summary>
    public bool WithoutSession { get; init; }

    /// <inheritdoc cref="Access.IsOpenInSuspension"/>
    public bool InSuspension { get; init; }

    public override Access Access =>
        (WithoutSession ? Access.WithoutSessionTo(act) : Access.To(act)) with { IsOpenInSuspension = InSuspension };
}

/// <summary>Opens a use case to API keys with a right. Without this attribute no key can call it.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class ForKeysAttribute(ApiRight right) : Attribute
{
    // A key counts as its owner, so approvals need no rules for keys. Keys cannot offer credentials or make cards,
    // because both hand a member's code to the caller.

    public ApiRight Right => right;
}

/// <inheritdoc cref="Access.ToRepay"/>
internal sealed class ForRepayingAttribute : AccessAttribute
{
    public override Access Access => Access.ToRepay;
}

/// <inheritdoc cref="Access.OwnAccount"/>
internal sealed class OwnAccountAttribute : AccessAttribute
{
    public override Access Access => Access.OwnAccount;
}

/// <inheritdoc cref="Access.Anyone"/>
internal sealed class AnyoneAttribute : AccessAttribute
{
    public override Access Access => Access.Anyone;
}

/// <summary>The name in the API and the audit log, where it is not the record's with a small first letter.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class NamedAttribute(string name) : Attribute
{
    public string Name => name;
}

/// <summary>
/// A use case for USSD alone. It believes whose phone it is, so it is no field of the API, where anybody could say so.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class ForDiallersAttribute : Attribute;

/// <summary>
/// A use case that a quota must never stop: signing in and out; money that comes back, goes back or has moved already;
/// people's rights to their data; and stopping harm.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class EssentialAttribute : Attribute;

/// <summary>
/// A command that works while the node's date is in doubt, because it books and signs nothing. Essential commands for
/// signing in and for one's own account do so without this attribute.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class UndatedAttribute : Attribute;

/// <summary>
/// A command that recognizes its repeats without the gate, which saves a read and a row. The steps of an application
/// and of a repayment can, because each stores an event under its ID whenever it succeeds. The gate still lets a repeat
/// wait for the first request.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class WithoutReceiptAttribute : Attribute;

/// <summary>A use case that still answers the people of an organization that has moved.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class OpenAfterMoveAttribute : Attribute;

/// <summary>A way in that keeps to <see cref="Caller.Site"/>. Under an organization's host name no other is open.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class UnderOwnNameAttribute : Attribute;

/// <summary>A query that goes through whole books, or asks servers elsewhere.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class CostlyAttribute : Attribute;

/// <summary>A way in that takes a PIN, a password or a code, and so is held to the limit of sign-ins.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class TakesSecretAttribute : Attribute;

/// <summary>A text that is an ID, although its name does not end in Id.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class IdAttribute : Attribute
{
    /// <summary>Whether a property has an ID, or a list of them: by its type, its name or this attribute.</summary>
    public static bool IsId(System.Reflection.PropertyInfo property) =>
        IsTyped(Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType)
        || (property.PropertyType == typeof(string) && property.Name.EndsWith("Id", StringComparison.Ordinal))
        || property.IsDefined(typeof(IdAttribute), inherit: false);

    public static bool IsTyped(Type type) => type.GetInterfaces()
        .Any(one => one.IsGenericType && one.GetGenericTypeDefinition() == typeof(Actors.Common.ITextId<>));
}
