namespace Growr.Hypercore.Tests.Fuzz;

[Slow]
public sealed class DecoderFuzzTests
{
    public static TheoryData<string> Names => [.. DecoderTargets.All.Select(target => target.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Any_bytes_are_read_or_refused_without_exception_end_or_memory_beyond_the_limit(string name) =>
        FuzzRun.Run(DecoderTargets.All.Single(target => target.Name == name));
}
