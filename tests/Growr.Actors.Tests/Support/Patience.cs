namespace Growr.Actors.Tests.Support;

/// <summary>How long a test waits for what must come: far beyond what a busy machine takes, and only spent by a test that fails.</summary>
internal static class Patience
{
    public static readonly TimeSpan Time = Wait.Patience;

    /// <summary>For test kits, which would give up after three seconds.</summary>
    public static readonly string Hocon = "\nakka { loglevel = OFF, test { "
        + $"single-expect-default = {Time.TotalSeconds}s, default-timeout = {Time.TotalSeconds}s }} }}";
}
