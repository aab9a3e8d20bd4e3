using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json;
using Growr.Host.Tests.Support;

namespace Growr.Host.Tests.Upgrades;

/// <summary>The files that <c>Golden/stories/make.mjs</c> has made for one test.</summary>
internal sealed class RecordedStory(string name)
{
    /// <summary>When the story ended.</summary>
    public DateTimeOffset At => Facts.GetProperty("at").GetDateTimeOffset();

    private JsonElement Facts
    {
        get
        {
            using var file = Open($"{name}.json.gz");
            return JsonSerializer.Deserialize<JsonElement>(file);
        }
    }

    public string Fact(string fact) => Facts.GetProperty(fact).GetString()!;

    /// <param name="folder">It is made if it is missing.</param>
    /// <param name="archive">By default the one with the story's name.</param>
    public void UnpackInto(string folder, string? archive = null)
    {
        using var file = Open($"{archive ?? name}.tar.gz");
        TarFile.ExtractToDirectory(file, Directory.CreateDirectory(folder).FullName, overwriteFiles: false);
    }

    private static GZipStream Open(string file) => new(
        File.OpenRead(Path.Combine(Sources.Root, "tests/Growr.Host.Tests/Golden/stories", file)),
        CompressionMode.Decompress);
}
