namespace Growr.Actors.Common;

/// <summary>When the parts of an idle organization leave memory.</summary>
public static class Sleep
{
    /// <summary>Feeds and the writer of books look this often whether they were used. Entities wait twice as long.
    /// </summary>
    public static readonly TimeSpan After = TimeSpan.FromMinutes(1);
}
