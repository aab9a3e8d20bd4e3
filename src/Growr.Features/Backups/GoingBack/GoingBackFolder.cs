namespace Growr.Features.Backups.Archives;

/// <summary>
/// The copies with which one organization goes back, in the folder of the process that got the command. Each is a
/// <see cref="HandedCopy"/>.
/// </summary>
internal sealed record GoingBackFolder(NodePlace Node, TenantId Tenant)
{
    public const string Name = "going-back";

    /// <summary>A kept state opens the data of people who are erased later, so it lasts as long as a backup's keys.
    /// </summary>
    public static readonly TimeSpan KeptFor = KeysFile.Lifetime;

    public string Root => Node.In($"{Name}/{Tenant.Value}");

    /// <summary>What the command has left, until the node has told the admins.</summary>
    public string Waiting => Path.Combine(Root, "waiting");

    /// <summary>Exists while a copy is being loaded.</summary>
    public string Scratch => Path.Combine(Root, "loading");

    public bool IsLoading => Directory.Exists(Scratch);

    public IEnumerable<string> Asked => Below("asked-*");

    public IEnumerable<string> Kept => Below("kept-*");

    public static IEnumerable<GoingBackFolder> All(NodePlace node) => Directory.Exists(node.In(Name))
        ? Directory.GetDirectories(node.In(Name)).Select(path => new GoingBackFolder(node, new(Path.GetFileName(path))))
        : [];

    public string AskedAs(string id) => Path.Combine(Root, $"asked-{id}");

    public string KeptBefore(string id) => Path.Combine(Root, $"kept-{id}");

    public static void Destroy(string copy)
    {
        HandedCopy.DestroyKeys(copy);
        PrivateFile.RemoveFolder(copy);
    }

    private string[] Below(string pattern) => Directory.Exists(Root) ? Directory.GetDirectories(Root, pattern) : [];
}
