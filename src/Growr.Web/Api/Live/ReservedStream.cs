using System.Buffers.Text;
using System.Security.Cryptography;
using System.Threading.Channels;
using GraphQL;
using Growr.Features.Live;
using Growr.Web.Http;
using Microsoft.AspNetCore.Http;

namespace Growr.Web.Api.Live;

/// <summary>
/// A stream of the single mode: reserved, then opened once, with the operations whose results it carries. Each operation waits until its result
/// was written before it makes the next.
/// </summary>
internal sealed class ReservedStream : IDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, CancellationTokenSource> _operations = [];
    private readonly Channel<StreamedResult> _results = Channel.CreateUnbounded<StreamedResult>(new UnboundedChannelOptions { SingleReader = true });
    private readonly CancellationTokenSource _over;
    private readonly LivePlace _place;
    private readonly Action<ReservedStream> _forget;
    private bool _isOpen;

    public ReservedStream(EntityId session, LivePlace place, CancellationToken stopping, Action<ReservedStream> forget)
    {
        (Session, _place, _forget) = (session, place, forget);
        _over = CancellationTokenSource.CreateLinkedTokenSource(place.Over, stopping);
        Over = _over.Token;
    }

    /// <summary>Whose it is.</summary>
    public EntityId Session { get; }

    public string Token { get; } = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(TokenBytes));

    /// <summary>Set when there is nothing to open any more.</summary>
    public CancellationToken Over { get; }

    public ChannelReader<StreamedResult> Results => _results.Reader;

    /// <summary>Gives the reservation up when nobody comes for it.</summary>
    public void AwaitOpening() => _ = GiveUpAsync();

    /// <exception cref="HttpProblem">409: somebody reads it.</exception>
    public void Open()
    {
        lock (_gate)
        {
            if (_isOpen)
                throw new HttpProblem(StatusCodes.Status409Conflict, Codes.Conflict,
                    "This stream is already open. Reserve another one.");
            _isOpen = true;
        }
    }

    /// <summary>Begins an operation.</summary>
    /// <exception cref="HttpProblem">409: one of that name runs.</exception>
    public void Add(string operation, LivePlace place, Func<LivePlace, CancellationToken, IAsyncEnumerable<ExecutionResult>> results)
    {
        var stop = CancellationTokenSource.CreateLinkedTokenSource(Over);
        lock (_gate)
        {
            if (!_operations.TryAdd(operation, stop))
            {
                place.Dispose();
                stop.Dispose();
                throw new HttpProblem(StatusCodes.Status409Conflict, Codes.Conflict,
                    "An operation with this name is already running.");
            }
        }
        _ = RunAsync(operation, place, results, stop);
    }

    /// <summary>Ends an operation, if it runs.</summary>
    public void Remove(string operation)
    {
        lock (_gate) if (_operations.Remove(operation, out var stop)) _ = stop.CancelAsync();
    }

    public void Dispose()
    {
        _ = _over.CancelAsync();
        _forget(this);
        _place.Dispose();
    }

    private async Task RunAsync(string operation, LivePlace place, Func<LivePlace, CancellationToken, IAsyncEnumerable<ExecutionResult>> results, CancellationTokenSource stop)
    {
        using var _ = place;
        try
        {
            await foreach (var result in results(place, stop.Token)) await WriteAsync(operation, result, stop.Token);
            await WriteAsync(operation, null, stop.Token);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested) { }      // taken away, or the stream is over
        // Another operation may have taken the name since.
        lock (_gate) if (_operations.TryGetValue(operation, out var there) && there == stop) _operations.Remove(operation);
    }

    private async Task WriteAsync(string operation, ExecutionResult? result, CancellationToken stop)
    {
        var one = new StreamedResult(operation, result, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        _results.Writer.TryWrite(one);
        await one.Written.Task.WaitAsync(stop);
    }

    private async Task GiveUpAsync()
    {
        await Task.Delay(OpeningMax, Over).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        lock (_gate) if (_isOpen) return;
        Dispose();
    }

    private const int TokenBytes = 18;
    private static readonly TimeSpan OpeningMax = TimeSpan.FromSeconds(60);
}

/// <summary>A result on its way to a stream; null when its operation is complete.</summary>
internal sealed record StreamedResult(string Operation, ExecutionResult? Result, TaskCompletionSource Written);
