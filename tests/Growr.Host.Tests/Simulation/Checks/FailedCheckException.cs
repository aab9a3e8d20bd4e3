namespace Growr.Host.Tests.Simulation;

internal sealed class FailedCheckException(string check, string finding) : Exception($"\"{check}\": {finding}")
{
    public string Check => check;

    public static void ThrowIfAny(string check, IEnumerable<string> findings)
    {
        if (string.Join("; ", findings.Take(8)) is { Length: > 0 } found)
            throw new FailedCheckException(check, found);
    }
}
