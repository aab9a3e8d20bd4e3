using System.Text;
using Akka.Actor;
using Akka.Event;

namespace Growr.Host.Tests.Web.Api;

/// <summary>Everything that actors of a node report as errors, with the whole of their causes; stderr gets a line of each.</summary>
internal sealed class HeardErrors
{
    private readonly ActorSystem _system;
    private readonly StringBuilder _text = new();
    private readonly TaskCompletionSource _isOver = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public HeardErrors(ActorSystem system)
    {
        _system = system;
        system.EventStream.Subscribe(system.ActorOf(Props.Create(() => new Listener(this))), typeof(Error));
    }

    /// <summary>What was reported until now.</summary>
    public async Task<string> TextAsync()
    {
        _system.Log.Error(Last);
        await _isOver.Task.WaitAsync(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);
        return _text.ToString();
    }

    private const string Last = "No error: the end of what a test listens to.";

    private sealed class Listener : ReceiveActor
    {
        public Listener(HeardErrors heard) => Receive<Error>(error =>
        {
            heard._text.Append(error).Append(error.Cause).Append('\n');
            if ($"{error.Message}" == Last) heard._isOver.TrySetResult();
        });
    }
}
