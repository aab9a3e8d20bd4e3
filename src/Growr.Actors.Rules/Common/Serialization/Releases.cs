namespace Growr.Actors.Common;

/// <summary>The numbers of releases, as <c>growr --version</c> prints them.</summary>
public static class Releases
{
    /// <summary>Data without a stamp counts as this release's.</summary>
    public static Version First { get; } = new(1, 0, 0);

    /// <summary>This program.</summary>
    public static Version Present { get; } = new(2, 1, 0);

    /// <summary>The stamp that this program gives its data.</summary>
    public static Version Format { get; } = FormatOf(Present);

    /// <summary>Releases that differ only in their third number store the same data, and can share a cluster.</summary>
    public static Version FormatOf(Version release) => new(release.Major, release.Minor, 0);
}
