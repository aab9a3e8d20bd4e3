using System.Text.RegularExpressions;

namespace Growr.Host.Tests.Web.Portals.Forms;

/// <summary>What the sources of the pages contain.</summary>
internal static partial class PageSources
{
    /// <summary>By their names without folder and ending, which are the names of their components.</summary>
    public static ILookup<string, string> Files { get; } = Directory
        .EnumerateFiles(PortalTexts.Folder, "*", SearchOption.AllDirectories)
        .Where(file => Path.GetExtension(file) is ".cs" or ".razor")
        .ToLookup(file => Path.GetFileNameWithoutExtension(file), File.ReadAllText);

    /// <summary>Every form that is written anywhere. One whose name is computed has the kind *.</summary>
    public static IEnumerable<(string File, string Kind)> Forms => (
        from file in Files
        from form in Form().Matches(string.Concat(file))
        from kind in Kind().Matches(form.Groups[1].Value).Select(one => one.Groups[1].Value).DefaultIfEmpty("*")
        select (file.Key, kind)).Distinct();

    /// <summary>A component, and all that it includes.</summary>
    public static HashSet<string> PartsOf(string component, HashSet<string>? found = null)
    {
        if ((found ??= []).Add(component))
            foreach (Match tag in Tag().Matches(string.Concat(Files[component])))
                PartsOf(tag.Groups[1].Value, found);
        return found;
    }

    [GeneratedRegex("""<SendForm\s[^>]*?\bName=("@\(.*?\)"|"[^"]*")""")]
    private static partial Regex Form();

    [GeneratedRegex("""
        "([a-z]\w*)[":]
        """)]
    private static partial Regex Kind();

    [GeneratedRegex(@"(?<!\w)<(?:\w+\.)*([A-Z]\w+)")]
    private static partial Regex Tag();
}
