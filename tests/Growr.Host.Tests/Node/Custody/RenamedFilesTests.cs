using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Node.Custody;

/// <summary>No test can take the power away. So this reads the sources: whoever renames something into place makes the name survive, too.</summary>
public sealed partial class RenamedFilesTests
{
    [Fact]
    public void Whatever_is_renamed_into_place_has_its_folder_synced_right_after()
    {
        var seen = 0;
        foreach (var path in Directory.EnumerateFiles(Path.Combine(Sources.Root, "src"), "*.cs", SearchOption.AllDirectories).Where(path => !path.Contains($"{Path.DirectorySeparatorChar}obj{Path.DirectorySeparatorChar}", StringComparison.Ordinal)))
        {
            var lines = File.ReadAllLines(path);
            for (var i = 0; i < lines.Length; i++)
            {
                if (!Move().IsMatch(lines[i])) continue;
                seen++;
                Assert.True(lines.Skip(i + 1).Take(3).Any(line => line.Contains("FolderFlush.Flush(", StringComparison.Ordinal)), $"{path}:{i + 1}");
            }
        }
        Assert.True(seen >= 7, $"{seen} seen");
    }

    [Fact]
    public void An_old_key_is_overwritten_only_when_the_new_name_is_safe()
    {
        var text = File.ReadAllText(Path.Combine(Sources.Root, "src/Growr.Node/Custody/CustodyFile.cs"));
        Assert.True(text.IndexOf("File.Move(", StringComparison.Ordinal) < text.IndexOf("FolderFlush.Flush(", StringComparison.Ordinal));
        Assert.True(text.IndexOf("FolderFlush.Flush(", StringComparison.Ordinal) < text.IndexOf("Overwrite(before)", StringComparison.Ordinal));
    }

    [Fact]
    public void A_persons_file_has_another_name_before_it_is_overwritten()
    {
        var text = File.ReadAllText(Path.Combine(Sources.Root, "src/Growr.Node/Custody/CustodyFile.cs"));
        Assert.Matches(@"File\.Move\(path, path \+ Gone\);\s+FolderFlush\.Flush\(.+\);\s+DestroyLeftovers\(path\);", text);
    }

    [GeneratedRegex(@"\b(File|Directory)\.Move\(")]
    private static partial Regex Move();
}
