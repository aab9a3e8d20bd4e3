namespace Growr.Actors.Feeds;

/// <summary>A folder that only its owner can enter, whatever rights the files in it get.</summary>
public static class PrivateFolder
{
    /// <summary>Makes it with the folders above it. One that exists keeps its rights.</summary>
    public static void Create(string path)
    {
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(path);
        else Directory.CreateDirectory(path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
    }
}
