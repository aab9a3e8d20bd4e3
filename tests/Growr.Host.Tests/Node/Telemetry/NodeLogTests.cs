using Akka;
using Akka.Actor;
using Akka.Event;
using Growr.Actors.Common;
using Growr.Host.Tests.Support;
using Growr.Node.Running;
using Growr.Node.Telemetry;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Growr.Host.Tests.Node.Telemetry;

public sealed class NodeLogTests
{
    private const string Phone = "+254700000001";

    private readonly StringWriter _text = new();
    private readonly FakeTimeProvider _clock = new();

    private NodeLog Log => field ??= new(_text, _clock);

    private string[] Lines
    {
        get { lock (_text) return $"{_text}".Split('\n', StringSplitOptions.RemoveEmptyEntries); }
    }

    [Fact]
    public void An_entry_is_one_line_with_the_types_and_codes_of_its_exception_but_not_their_messages()
    {
        Log.LogError(new StorageException(new SqliteException(Phone, 13)), "{What} waits", "a\nb");
        Assert.Equal(["growr: a b waits (StorageException, from SqliteException: database or disk is full)"], Lines);
    }

    [Fact]
    public void Ten_warnings_of_a_kind_are_printed_in_a_minute_and_every_error()
    {
        for (var minute = 0; minute < 2; minute++, _clock.Advance(TimeSpan.FromMinutes(1)))
            for (var loan = 0; loan < 50; loan++)
            {
                Log.LogWarning("waiting {Loan}", loan);
                Log.LogWarning("late {Loan}", loan);
                Log.LogError("failed {Loan}", loan);
            }
        Assert.Equal([20, 20, 100], Lines.CountBy(line => line.Split(' ')[1]).Select(kind => kind.Value));
        Assert.Equal(4, Lines.Count(line => line.Contains("9 [More warnings", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task A_node_prints_our_warnings_and_crashed_actors_but_no_warnings_of_libraries()
    {
        using var folder = new TestFolder();
        await using var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Log = Log });
        node.Get<ILogger<NodeLogTests>>().LogWarning("A service warns.");
        node.Get<ILogger<HttpClient>>().LogWarning("A library warns.");
        node.Actors.Log.Warning("Akka warns.");
        node.Actors.ActorOf(Props.Create<Failing>(), "failing").Tell(Phone, ActorRefs.NoSender);

        await Wait.UntilAsync(() => Lines[^1].Contains("/user/failing", StringComparison.Ordinal));
        Assert.Equal(["growr: A service warns.", "growr: Step 0 waits (TimeoutException)"], Lines[..2]);
        Assert.Equal("growr: Another step waits.", Lines[11]);
        Assert.Matches(@"failing failed at .*\(FormatException\)$", Assert.Single(Lines[12..]));
        Assert.DoesNotContain(Phone, string.Concat(Lines), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_stopping_node_prints_the_faults_of_our_actors_but_not_those_of_Akka()
    {
        using var folder = new TestFolder();
        await using (var node = await OwnNode.StartAsync(new NodeSettings { DataFolder = folder.Path, Log = Log }))
        {
            var failed = new TaskCompletionSource<Done>(TaskCreationOptions.RunContinuationsAsynchronously);
            var shutdown = CoordinatedShutdown.Get(node.Actors);
            shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "fail", () => failed.Task);
            _ = shutdown.Run(CoordinatedShutdown.UnknownReason.Instance);
            node.Actors.Log.Error(new ArgumentException("The cluster has ended."), "Akka fails.");
            node.Actors.ActorOf(Props.Create<Failing>(), "failing").Tell(Phone, ActorRefs.NoSender);
            await Wait.UntilAsync(() => Lines is not []);
            failed.SetResult(Done.Instance);
        }
        Assert.Contains("/user/failing", Assert.Single(Lines), StringComparison.Ordinal);
    }

    private sealed class Failing : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            var log = Context.GetLogger();
            for (var step = 0; step < 30; step++)
                log.Warning(new TimeoutException($"{message}"), "Step {0} waits", step);
            log.Warning("Another step waits.");
            throw new FormatException($"{message}");
        }
    }
}
