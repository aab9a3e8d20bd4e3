namespace Growr.Testing;

/// <summary>
/// Divides the tests into suites, as <c>tests/plan.txt</c> says. Each test belongs to exactly one suite, and a test
/// that the plan does not name belongs to the last turn, so a new test cannot be forgotten.
/// </summary>
internal sealed class TestPlan
{
    public const string Quick = "quick";
    public const string Always = "always";
    public const string LastTurn = "turn8";
    public const string Deep = "deep";

    private static readonly string[] ListedSuites =
        [Quick, Always, "turn1", "turn2", "turn3", "turn4", "turn5", "turn6", "turn7"];

    private readonly Dictionary<string, List<string>> _entriesBySuite =
        ListedSuites.ToDictionary(suite => suite, _ => new List<string>());

    public TestPlan(IEnumerable<string> lines)
    {
        List<string>? section = null;
        foreach (var line in lines.Select(line => line.Split('#')[0].Trim()).Where(line => line.Length > 0))
        {
            var isHeading = line.StartsWith('[');
            if (isHeading)
                section = _entriesBySuite.GetValueOrDefault(line.Trim('[', ']'));
            if (section is null)
                throw new FormatException(
                    $"tests/plan.txt has \"{line}\" where it needs one of [{string.Join("], [", ListedSuites)}].");
            if (!isHeading)
                section.Add(line);
        }
    }

    /// <param name="method">The full name of a test method.</param>
    /// <param name="traits">What its attributes say.</param>
    /// <param name="hasChanged">Whether its file has changed. Such a test does not wait for its turn.</param>
    public string SuiteOf(string method, IReadOnlyDictionary<string, HashSet<string>> traits, bool hasChanged)
    {
        var needs = traits.GetValueOrDefault(RequiresAttribute.Trait, []);
        if (needs.Contains(nameof(Need.Deep)))
            return Deep;

        var canBeQuick = needs.Count == 0 && !traits.ContainsKey(SlowAttribute.Trait);
        var name = string.Join('.', method.Split('.').Where(word => word is not ("Growr" or "Tests")));
        var listed = ListedSuites
            .Where(suite => suite != Quick || canBeQuick)
            .FirstOrDefault(suite => _entriesBySuite[suite].Exists(entry => Matches(entry, name)), LastTurn);
        return hasChanged && listed != Quick ? Always : listed;
    }

    private static bool Matches(string entry, string name)
    {
        if (entry.StartsWith('*'))
            return name.Contains(entry.Trim('*'), StringComparison.OrdinalIgnoreCase);
        return name.StartsWith(entry, StringComparison.Ordinal) && name.AsSpan(entry.Length) is [] or ['.', ..];
    }
}
