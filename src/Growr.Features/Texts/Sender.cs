using Growr.Actors.Tenancy;

namespace Growr.Features.Texts;

/// <summary>Whom a letter is from. What a sandbox sends begins with a mark, so that nobody takes it for real.</summary>
/// <param name="Name">As people know it.</param>
/// <param name="IsSandbox">Whether it only tries things out.</param>
internal readonly record struct Sender(string Name, bool IsSandbox = false)
{
    /// <summary>Short, as a text message has little room, and understood in every language here.</summary>
    public const string Mark = "TEST: ";

    /// <summary>What people dial for the USSD menu; null where there is none.</summary>
    public string? DialCode { get; init; }

    /// <summary>Where people sign in, without a slash at the end; null if the node has no public address.</summary>
    public string? Site { get; init; }

    public static Sender Of(Organization organization) => new(organization.Name, organization.IsSandbox);

    public static implicit operator Sender(string name) => new(name);
}
