namespace Growr.Node.Custody;

/// <summary>Wrapped keys in files, which one process at a time has.</summary>
internal sealed class CustodyFolder(string folder) : ICustody, ICustodyChange
{
    private readonly Lock _turn = new();
    private long _version = 1;

    public bool IsShared => false;

    public Kept<T>? Read<T>(string name, long newerThan)
        where T : class
    {
        // Whoever asks for something newer knows what is there: only this process changes it.
        if (newerThan > 0)
            return null;
        // Under the lock, because a file is overwritten when another one takes its place.
        lock (_turn)
            return CustodyFile.Read<T>(PathOf(name)) is { } content ? new Kept<T>(content, _version) : null;
    }

    public T Change<T>(Func<ICustodyChange, T> change)
    {
        lock (_turn)
            return change(this);
    }

    public IReadOnlyList<string> NamesIn(string place) =>
        Directory.Exists(PathOf(place))
            ? [.. Directory.GetFiles(PathOf(place), "*.json").Select(path => $"{place}/{Path.GetFileName(path)}")]
            : [];

    public Kept<T> Write<T>(string name, T content)
        where T : class
    {
        CustodyFile.Write(PathOf(name), content);
        return new Kept<T>(content, ++_version);
    }

    public void Destroy(string name) => CustodyFile.Destroy(PathOf(name));

    private string PathOf(string name) => Path.Combine(folder, name);
}
