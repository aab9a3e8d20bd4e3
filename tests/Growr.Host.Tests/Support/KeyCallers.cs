using Growr.Features.Core;

namespace Growr.Host.Tests.Support;

internal static class KeyCallers
{
    /// <summary>A program that has an admin's API key with all rights.</summary>
    public static Caller WithKey(this Caller owner) =>
        owner with { Session = null, Key = new(new("key"), owner.User, [.. Enum.GetValues<ApiRight>()]) };
}
