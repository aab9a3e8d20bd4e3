namespace Growr.Actors.Common;

/// <summary>The numbers of releases, as <c>growr --version</c> prints them.</summary>
public static class Releases
{
    /// <summary>Clusters, imports, sandboxes, value dates, and loans that are computed by their balance.</summary>
    public const string Second = "1.1.0";

    /// <summary>Corrections of loans and of capital that the signed papers demand.</summary>
    public const string Third = "1.2.0";

    /// <summary>The approval policy of an organization.</summary>
    public const string Fourth = "1.3.0";

    /// <summary>Organizations with their own keys, and their copies.</summary>
    public const string Fifth = "1.4.0";

    /// <summary>The release that new stored forms are marked with.</summary>
    public const string Sixth = "1.5.0";

    /// <summary>It does not look for a release number in its data.</summary>
    public static Version First { get; } = new(1, 0, 0);

    /// <summary>This program.</summary>
    public static Version Present { get; } = Version.Parse(Sixth);

    /// <summary>The oldest release that reads everything this program can store.</summary>
    public static Version NewestForms { get; } = Version.Parse(Sixth);

    /// <summary>The oldest release that can be a member of the same cluster.</summary>
    public static Version OldestMember { get; } = Version.Parse(Second);
}
