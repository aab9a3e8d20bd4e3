using System.Globalization;
using System.Security.Cryptography;
using System.Text;

namespace Growr.Testing;

/// <summary>
/// How far a run goes, and the seed that decides its inputs. <c>tests/run</c> sets both; a test program that is
/// started by hand is quick and has the seed 1.
/// </summary>
public static class Depth
{
    private const string Variable = "GROWR_DEPTH", SeedVariable = "GROWR_SEED";

    private static readonly string[] Names = ["quick", "full", "deep"];

    private static readonly string Name;

    static Depth() => (Name, Seed) = (
        ReadName(Environment.GetEnvironmentVariable(Variable)),
        ReadSeed(Environment.GetEnvironmentVariable(SeedVariable)));

    /// <summary>The seed of the whole run.</summary>
    public static int Seed { get; }

    /// <summary>A seed that depends on the run's seed and the test's name, and not on which other tests run.</summary>
    public static ulong SeedOfThisTest => SeedOf(Seed, TestContext.Current.Test?.TestDisplayName ?? "");

    /// <summary>The size for this run.</summary>
    public static T Pick<T>(T quick, T full, T deep) => Name switch { "quick" => quick, "full" => full, _ => deep };

    /// <summary>The command that runs the current test again with a seed.</summary>
    public static string Again(int seed) =>
        $"Again: {Variable}={Name} {SeedVariable}={seed} {Environment.ProcessPath} "
        + $"-method {TestContext.Current.TestClass?.TestClassName}.{TestContext.Current.TestMethod?.MethodName}";

    /// <summary>Removes both variables, which have been read: a node warns of those that it does not know.</summary>
    internal static void TakeVariables()
    {
        Environment.SetEnvironmentVariable(Variable, null);
        Environment.SetEnvironmentVariable(SeedVariable, null);
    }

    // string.GetHashCode differs in each process.
    internal static ulong SeedOf(int seed, string test) =>
        BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes($"{seed} {test}")));

    internal static string ReadName(string? text) =>
        string.IsNullOrEmpty(text) ? Names[0]
        : Names.Contains(text) ? text
        : throw new FormatException($"{Variable} is \"{text}\". Write quick, full or deep.");

    internal static int ReadSeed(string? text) =>
        string.IsNullOrEmpty(text) ? 1
        : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) && seed <= SeedMax ? seed
        : throw new FormatException($"{SeedVariable} is \"{text}\". Write a number from 0 to {SeedMax}.");

    // Simulations count up from it.
    private const int SeedMax = 2_000_000_000;
}
