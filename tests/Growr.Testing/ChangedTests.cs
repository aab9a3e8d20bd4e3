namespace Growr.Testing;

/// <summary>The tests whose source files have changed.</summary>
/// <param name="paths">One path on each line, relative to the checkout, as git prints them.</param>
internal sealed class ChangedTests(string paths)
{
    private readonly string[] _paths = paths.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>An inherited test has two files: that of its method, and the one named after its class.</summary>
    public bool Contains(string className, string? fileOfMethod) => _paths.Any(path =>
        fileOfMethod?.EndsWith(path, StringComparison.Ordinal) == true
        || path.Replace('/', '.') == $"tests.{className}.cs");
}
