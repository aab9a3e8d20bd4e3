namespace Growr.Chaos.Tests.Cluster;

/// <summary>Lines with their time, so that the logs of one run can be sorted into one.</summary>
internal sealed class LogFile(string folder, string name)
{
    private readonly Lock _turn = new();

    public void Write(string? line)
    {
        if (line is null)
            return;
        lock (_turn)
            File.AppendAllText(
                Path.Combine(folder, $"{name}.log"),
                $"{TimeProvider.System.GetUtcNow():HH:mm:ss.fff} {name}: {line}\n");
    }
}
