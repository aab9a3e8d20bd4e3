namespace Growr.Chaos.Tests.Cluster;

/// <summary>
/// Keeps asking one member, with a session from before the fault, for what the others go on changing. It may refuse or
/// stay silent, but an answer must contain everything that was acknowledged before the question was sent.
/// </summary>
internal sealed class StaleReader : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly Workload _load;
    private readonly Pulse _pulse;
    private readonly Member _member;
    private readonly string? _token;
    private readonly Task _reading;

    public StaleReader(Workload load, Pulse pulse, Member member)
    {
        (_load, _pulse, _member, _token) = (load, pulse, member, pulse.Office.Admin.Token);
        _reading = ReadAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _reading;
        _stopping.Dispose();
    }

    // Questions do not wait for each other: a frozen member finds new ones in its sockets when it wakes.
    private async Task ReadAsync()
    {
        var questions = new List<Task>();
        for (; !_stopping.IsCancellationRequested; await Task.Delay(250))
        {
            questions.Add(AskAsync($$"""{ project(key: "{{_pulse.Office.Project}}") { {{Shown}} } }"""));
            questions.Add(AskAsync($$"""{ projects { edges { node { {{Shown}} } } } }""", "edges.0.node."));
        }
        await Task.WhenAll(questions);
    }

    private async Task AskAsync(string query, string path = "")
    {
        var known = _pulse.Acknowledged;
        var answer = await _load.Balancer.SendAsync(_member, query, _token, TimeSpan.FromSeconds(3), _stopping.Token);
        if (!answer.IsSuccess)
            return;
        _load.Recorder.CheckOwner(_pulse.Office, answer.Value, $"{path}organizationId");
        _load.Recorder.CountRead();
        if (!int.TryParse(answer.Value.Find($"{path}offer.description"), out var shown) || shown < known)
            _load.Recorder.Add(new Finding(Harm.Stale, $"{known} was acknowledged, {_member.Name} says {answer}"));
    }

    private const string Shown = "organizationId offer { description }";
}
