using Growr.Host.Tests.Support;

namespace Growr.Benchmarks.Everything;

/// <summary>The text files beside this one. A line that begins with a space goes on with the one before.</summary>
internal static class Script
{
    public static string[] Lines(string name)
    {
        var lines = File.ReadLines(Path.Combine(Sources.Root, "tests/Growr.Benchmarks/Everything", name))
            .Where(line => line is not ("" or ['#', ..]));
        return string.Join('\n', lines).Replace("\n ", " ", StringComparison.Ordinal).Split('\n');
    }
}
