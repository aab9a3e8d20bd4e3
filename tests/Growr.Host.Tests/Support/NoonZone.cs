namespace Growr.Host.Tests.Support;

/// <summary>
/// For organizations on a node that cannot be given a clock: a process, or a member of a cluster. In their time zone it
/// is about noon when the tests start, so no business day ends during a test.
/// </summary>
internal static class NoonZone
{
    private static readonly DateTime Start = TimeProvider.System.GetUtcNow().UtcDateTime;

    public static string Name { get; } = $"Etc/GMT{Start.Hour - 12:+0;-0}";

    /// <summary>The business day there.</summary>
    public static DateOnly Today { get; } = DateOnly.FromDateTime(Start);
}
