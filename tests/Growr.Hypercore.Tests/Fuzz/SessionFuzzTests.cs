namespace Growr.Hypercore.Tests.Fuzz;

[Slow]
public sealed class SessionFuzzTests
{
    [Fact]
    public void Whatever_a_peer_says_in_a_session_it_is_heard_or_the_connection_ends() =>
        FuzzRun.Run("session", FuzzRun.Count(1_000_000), (worker, isMutated) => new SessionWorker(SessionTape.All, worker, isMutated));
}
