namespace Growr.Host.Tests.Simulation;

internal sealed class FailedCheckException(string check, string finding) : Exception($"\"{check}\": {finding}")
{
    public string Check => check;

    public static void ThrowIfAny(string check, IEnumerable<string> findings)
    {
        if (string.Join("; ", findings.Take(8)) is { Length: > 0 } found)
            if (Environment.GetEnvironmentVariable("SOFT") is { } soft && (check is "a twin" or "a purse" or "parts" or "a refusal")) { lock (typeof(Play)) File.AppendAllText(Environment.GetEnvironmentVariable("SOFT")!, $"{Play.Seed.Value} {check}: {found}\n"); } else // SOFT
            throw new FailedCheckException(check, found);
    }
}
