using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Licences;

/// <summary>A NuGet package of the program, as the restore has unpacked it.</summary>
internal sealed class ShippedPackage(string folder)
{
    private readonly XElement _manifest = XElement.Load(Directory.GetFiles(folder, "*.nuspec").Single());

    public string Id => Field("id")!;

    public string Name => $"{Id} {Field("version")}";

    /// <summary>An SPDX expression, or else the name or address of a file.</summary>
    public string Licence => Field("license") ?? Field("licenseUrl") ?? "none";

    public string Copyright => Field("copyright") ?? $"Authors: {Field("authors")}";

    public bool HasNativeCode => Directory.EnumerateDirectories(folder, "native", SearchOption.AllDirectories).Any();

    /// <summary>The contents of the package's own licence and notice files.</summary>
    public IEnumerable<string> Notices => Directory.GetFiles(folder)
        .Where(file => Regex.IsMatch(Path.GetFileName(file), "(?i)^(licen[cs]e|copying|notice|third.?party)"))
        .Order(StringComparer.Ordinal)
        .Select(File.ReadAllText);

    /// <summary>Reads the packages in the lock file, except analyzers, which only the compiler runs.</summary>
    public static List<ShippedPackage> ReadAll()
    {
        var caches = ReadJson("obj/project.assets.json")["packageFolders"]!.AsObject();
        var packages =
            from locked in ReadJson("packages.lock.json")["dependencies"]![0]!.AsObject()
            let version = locked.Value!["resolved"]
            where version is not null && !locked.Key.EndsWith("Analyzers", StringComparison.Ordinal)
            let path = $"{locked.Key}/{version}".ToLowerInvariant()
            select new ShippedPackage(caches.Select(cache => Path.Combine(cache.Key, path)).First(Directory.Exists));
        return [.. packages.OrderBy(package => package.Id, StringComparer.OrdinalIgnoreCase)];
    }

    private static JsonNode ReadJson(string file) =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(Sources.Root, "src/Growr.Host", file)))!;

    private string? Field(string name) =>
        _manifest.Descendants().FirstOrDefault(element => element.Name.LocalName == name)?.Value;
}
