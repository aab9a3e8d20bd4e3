using Growr.Node.Running;

namespace Growr.Node.Custody;

/// <summary>
/// Where wrapped keys are kept, under names such as <c>keyring.json</c>: the folder of a node, or a table that the
/// members of a cluster share. Safe for many threads.
/// </summary>
internal interface ICustody
{
    /// <summary>Whether other processes change the keys, too.</summary>
    bool IsShared { get; }

    /// <summary>What is kept under a name; null when nothing is, or nothing newer than a version.</summary>
    /// <exception cref="UserError">It is damaged.</exception>
    Kept<T>? Read<T>(string name, long newerThan = 0)
        where T : class;

    /// <summary>Reads and changes keys while nobody else changes any. When it returns, they are stored.</summary>
    /// <param name="change">Must not begin another one. In a table all its changes are stored or none.</param>
    T Change<T>(Func<ICustodyChange, T> change);
}

/// <summary>What a change can do.</summary>
internal interface ICustodyChange
{
    /// <summary>The names that are kept in a folder.</summary>
    IReadOnlyList<string> NamesIn(string folder);

    /// <summary>Keeps something instead of what was there, which is destroyed.</summary>
    Kept<T> Write<T>(string name, T content)
        where T : class;

    /// <summary>Nothing happens when there is none.</summary>
    void Destroy(string name);
}

/// <summary>Something that is kept; a later one has a higher version.</summary>
internal sealed record Kept<T>(T Content, long Version)
    where T : class;
