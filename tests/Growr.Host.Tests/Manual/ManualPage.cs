using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Manual;

/// <summary>A page of the manual, and its blocks of code.</summary>
internal sealed class ManualPage(string path)
{
    private readonly string[] _lines = File.ReadAllLines(Path.Combine(Sources.Root, path));

    public static IEnumerable<string> Paths =>
        Directory
            .EnumerateFiles(Path.Combine(Sources.Root, "docs"), "*.md", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Sources.Root, file).Replace('\\', '/'))
            .Append("README.md")
            .Order(StringComparer.Ordinal);

    public string Text => string.Join('\n', _lines);

    /// <summary>An anchor is its heading in lower case, without punctuation, and with hyphens for spaces.</summary>
    public static string AnchorOf(string heading) =>
        string.Concat(heading.Replace(' ', '-')
            .Where(character => char.IsLetterOrDigit(character) || character is '-' or '_')
            .Select(char.ToLowerInvariant));

    /// <summary>The blocks whose fence names a language and says that they can be run, in their order.</summary>
    public IEnumerable<string> Runnable(string language)
    {
        for (var at = 0; (at = Array.IndexOf(_lines, $"```{language} run", at) + 1) > 0;)
            yield return string.Join('\n', _lines.Skip(at).TakeWhile(line => line != "```"));
    }

    /// <summary>The text below a heading, up to the next one of its level; empty when there is none.</summary>
    public string Section(string heading) =>
        string.Join(
            '\n',
            _lines
                .SkipWhile(line => line != heading)
                .Skip(1)
                .TakeWhile(line => !line.StartsWith("## ", StringComparison.Ordinal))
        );
}
