using Growr.Actors.Feeds;
using Growr.Node.Running;

namespace Growr.Node.Clustering;

/// <summary>
/// The books on a member's disk are copies of those in the database. So a member whose disk fails leaves its
/// organizations to the others, and one that starts with damaged copies fetches them again.
/// </summary>
internal sealed class MemberDisk
{
    private readonly string _folder;
    private readonly FeedQuarantine _quarantine;

    /// <exception cref="IOException">Another process uses the folder, or the disk refuses.</exception>
    public MemberDisk(string folder, FeedQuarantine quarantine)
    {
        (_folder, _quarantine) = (folder, quarantine);
        var cores = Path.Combine(folder, NodeFolder.CoresName);
        try
        {
            Cores = RocksCoreStorage.Open(cores);
            if (!HoldsCopies || quarantine.Keys is not [var damaged, ..])
                return;
            Damage = quarantine.Found(damaged);
            Cores.Dispose();
        }
        catch (CorruptCoreException found) when (HoldsCopies)
        {
            Damage = found.Found;
        }
        // In one step: a start that is killed here leaves no half of a database.
        var aside = $"{cores}.damaged";
        if (Directory.Exists(aside))
            Directory.Delete(aside, recursive: true);
        Directory.Move(cores, aside);
        FolderFlush.Flush(folder);
        Directory.Delete(aside, recursive: true);
        foreach (var key in quarantine.Keys)
            quarantine.Remove(key);
        Cores = RocksCoreStorage.Open(cores);
    }

    /// <summary>The caller's to dispose.</summary>
    public RocksCoreStorage Cores { get; }

    /// <summary>Why the copies were discarded at this start; null if they were not.</summary>
    public string? Damage { get; }

    /// <summary>Why other members should do this one's work; null while the disk is in order.</summary>
    public UserError? Fault =>
        Cores.IsRefusing
            ? new($"The disk of {_folder} refuses writes, so this member leaves its organizations to the others. Free "
                + "space on the disk or repair it, then start the member again.")
        : HoldsCopies && _quarantine.Keys.Count > 0
            ? new($"A book in {_folder} is damaged, so this member leaves its organizations to the others. Start it "
                + "again: it fetches its books from the database.")
        : null;

    /// <summary>Whether the database is known to have everything that is on this disk.</summary>
    public bool HoldsCopies => File.Exists(MarkIn(_folder));

    /// <summary>From now on a folder may hold more than the database, so its books are never discarded.</summary>
    public static void Unmark(string folder) => File.Delete(MarkIn(folder));

    /// <summary>Notes what the comparison of all books with the database has shown.</summary>
    public void Compared(bool isAhead)
    {
        if (isAhead)
            Unmark(_folder);
        else if (!HoldsCopies && _quarantine.Keys.Count == 0)
            File.WriteAllBytes(MarkIn(_folder), []);
    }

    private static string MarkIn(string folder) => Path.Combine(folder, "cores.copies");
}
