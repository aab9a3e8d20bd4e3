using System.Text.RegularExpressions;
using Growr.Host.Tests.Support;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace Growr.Host.Tests.Licences;

/// <summary>
/// Generates THIRD-PARTY-NOTICES.txt from the program's packages and from bundled.yaml, which lists what their
/// manifests do not show. A licence is accepted only if the folder Texts has its text.
/// </summary>
internal static class ThirdPartyNotices
{
    private const string Introduction = """
        Growr's own licence is in the file LICENSE. The program also contains the work
        of others. Parts 1 and 2 list it with its copyright notices, part 3 has the texts
        of its licences, and part 4 has the notices that come with the packages.

        This file is generated: run ThirdPartyNoticeTests with GROWR_APPROVE=1.
        """;

    private static readonly string Folder = Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Licences");

    /// <summary>The bundled works, by the package or file that contains them.</summary>
    public static OrderedDictionary<string, BundledWork[]> Bundled { get; } = new DeserializerBuilder()
        .WithNamingConvention(CamelCaseNamingConvention.Instance)
        .Build()
        .Deserialize<OrderedDictionary<string, BundledWork[]>>(File.ReadAllText(Path.Combine(Folder, "bundled.yaml")));

    public static string Generate(IReadOnlyList<ShippedPackage> packages)
    {
        var licences = packages.Select(LicenceOf)
            .Concat(Bundled.Values.SelectMany(works => works).Select(work => Accept(work.Name, work.Licence)))
            .Distinct()
            .Order(StringComparer.OrdinalIgnoreCase);
        string[] blocks =
        [
            Heading('=', "Third-party notices"),
            Introduction,
            Heading('=', "1. NuGet packages"),
            .. packages.GroupBy(package => Terms(LicenceOf(package), package.Copyright), package => package.Name)
                .Select(names => $"{string.Join('\n', names)}\n{names.Key}"),
            Heading('=', "2. Native libraries, fonts, scripts and other bundled works"),
            .. Bundled.SelectMany(container => container.Value
                .Select(work => $"{work.Name}\n{Terms(work.Licence, work.Notice)}")
                .Prepend(Heading('-', $"In {container.Key}"))),
            Heading('=', "3. Licence texts"),
            .. licences.Select(licence => $"{Heading('-', licence)}\n\n{File.ReadAllText(TextFile(licence))}"),
            Heading('=', "4. Notices that come with the packages"),
            .. OwnNotices(packages),
        ];
        return string.Join("\n\n", blocks.Select(Normalize)) + "\n";
    }

    private static IEnumerable<string> OwnNotices(IEnumerable<ShippedPackage> packages)
    {
        var files = from package in packages
                    from notice in package.Notices
                    group package.Name by Normalize(notice);
        var printed = new HashSet<string>();
        foreach (var file in files)
        {
            yield return Heading('-', string.Join('\n', file));
            // Microsoft's packages carry several editions of one long list.
            var sections = Regex.Split(file.Key, "\n+(?=License notice for )");
            if (sections.Any(printed.Contains)) yield return "(Sections that appear above are not repeated.)";
            foreach (var section in sections)
                if (printed.Add(section)) yield return section;
        }
    }

    // These packages name a file instead of a licence, so somebody must read that file again for each new version.
    private static string LicenceOf(ShippedPackage package) => Accept(package.Name, package.Name switch
    {
        "LightningDB 0.23.0" => "OLDAP-2.8",
        "Otp.NET 1.4.1" => "MIT",
        _ => package.Licence,
    });

    /// <summary>Returns the first accepted licence among those that a work offers.</summary>
    private static string Accept(string work, string expression) =>
        expression.Split(" OR ").FirstOrDefault(licence => File.Exists(TextFile(licence)))
        ?? throw new InvalidDataException(
            $"{work} has the unknown licence {expression}. If Growr may ship it, add its text to {Folder}/Texts.");

    private static string TextFile(string licence) => Path.Combine(Folder, "Texts", $"{licence}.txt");

    private static string Terms(string licence, string notice) =>
        $"    Licence: {licence}\n{notice}".ReplaceLineEndings("\n    ");

    private static string Heading(char rule, string title) =>
        $"{new string(rule, 80)}\n{title}\n{new string(rule, 80)}";

    private static string Normalize(string text) =>
        string.Join('\n', text.Split('\n').Select(line => line.TrimEnd())).Trim('\n');

    internal sealed class BundledWork
    {
        public string Name { get; init; } = "";

        public string Licence { get; init; } = "";

        public string Notice { get; init; } = "";
    }
}
