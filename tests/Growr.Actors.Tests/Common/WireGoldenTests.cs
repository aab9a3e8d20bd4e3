using System.Runtime.CompilerServices;
using System.Text;
using Growr.Actors.Tests.Support;

namespace Growr.Actors.Tests.Common;

/// <summary>
/// Members of patch releases exchange commands, queries and answers, and a repeated command is known by the digest of
/// its bytes. So Golden/wire/KIND.txt has every message without and with its optional fields, one a line. GROWR_APPROVE=1
/// adds lines; a line that was released is never changed.
/// </summary>
public sealed class WireGoldenTests
{
    public static TheoryData<string> Kinds => [.. NodeTypes.WithMembers.All.Select(type => type.Kind).Distinct()];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_message_is_approved(string kind)
    {
        var path = Path.Combine(Folder(), $"{kind}.txt");
        var samples =
            from type in NodeTypes.WithMembers.All.OrderBy(type => type.Manifest, StringComparer.Ordinal)
            where type.Kind == kind
            from hasOptional in (bool[])[false, true]
            select Rewritten(
                $"{type.Manifest} {new WireSample(type.Json.Options, hasOptional).Of(type.Type)!.ToJsonString()}");
        List<string> Missing() => [.. samples.Except(File.Exists(path) ? File.ReadAllLines(path) : [])];
        if (Environment.GetEnvironmentVariable("GROWR_APPROVE") == "1")
            File.AppendAllLines(path, Missing());
        Assert.True(Missing() is [], $"Approve with GROWR_APPROVE=1:\n{string.Join('\n', Missing())}");
    }

    [Fact]
    public void Every_approved_message_is_still_read_and_written_with_the_same_bytes()
    {
        var approved = Directory.GetFiles(Folder()).SelectMany(File.ReadLines).ToList();
        Assert.NotEmpty(approved);
        Assert.All(approved, line => Assert.Equal(line, Rewritten(line)));
    }

    private static string Rewritten(string line)
    {
        var parts = line.Split(' ', 2);
        var type = NodeTypes.WithMembers.Named(parts[0]);
        return $"{type.Manifest} {Encoding.UTF8.GetString(type.Write(type.Read(Encoding.UTF8.GetBytes(parts[1]))))}";
    }

    private static string Folder([CallerFilePath] string source = "") =>
        Path.Combine(Path.GetDirectoryName(source)!, "..", "Golden", "wire");
}
